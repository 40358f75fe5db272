import type { GivenConfig } from '../facts.ts';
import type { FollowedProject } from './simulate-playbooks.ts';
import { hasKnownInstaller, looksLikePlaybook } from './playbook-file.ts';

/**
 * Simulates the Ansible project in `files`, loading the evaluator lazily. Empty if there is no
 * project that sets up a control plane.
 */
export async function simulateAnsibleProjects(
  files: readonly GivenConfig[],
): Promise<FollowedProject[]> {
  if (!files.some(looksLikePlaybook) || hasKnownInstaller(files)) return [];
  return (await import('./simulate-playbooks.ts')).simulatePlaybooks(files);
}
