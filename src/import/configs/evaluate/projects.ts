import type { ConfigNote, GivenConfig } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';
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

/**
 * Asks for a confirmation if {@link simulateAnsibleProjects} followed playbooks without a result.
 * They can still change the other files, in a task that it missed.
 */
export function fruitlessPlaybookNotes(files: readonly GivenConfig[]): ConfigNote[] {
  const playbook = hasKnownInstaller(files) ? undefined : files.find(looksLikePlaybook);
  return playbook ? [leftOutNote({ file: playbook.file, line: 1 }, 'followed')] : [];
}
