import type { Localized } from '../../design/model/message.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { fileAt } from '../files.ts';
import { kubeadmFolder } from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { StepItem, Step } from '../shell/step.ts';

export interface RunbookStep extends Step {
  /**
   * The situation in which an operator needs the step, for the table at the top of the runbook.
   * Unset for plain installation steps.
   */
  readonly when?: Localized;
  /** Marks a drill. It disturbs a working cluster, so `setup.sh` skips it. */
  readonly rehearsal?: true;
  /** The data that its rollback destroys, for the table in the README. */
  readonly undoDestroys?: Localized;
  /**
   * The kind of step, which decides what `setup.sh` does with it on a running cluster. Without a
   * role, the step runs whenever its check fails, so a step that could then do harm needs one.
   */
  readonly role?:
    | 'founding'
    | 'programs'
    | 'certificates'
    | 'balancers'
    | 'etcd'
    | { readonly master: SiteHost }
    | 'network'
    | 'workers'
    | 'after-join'
    | 'clean-up';
}

export const destroysCreatedKeys: Localized = {
  en: 'The keys that this step created. The script refuses to delete them while a cluster has data.',
};

/** Creates a step. Undefined if the design does not need it. */
export type MakeStep = (
  context: ExportContext,
  written: readonly BundleFile[],
) => RunbookStep | undefined;

/** Returns a bullet list of cases, each with a symptom and its remedy. */
export const symptomList = (...items: readonly StepItem[]): StepItem => ({
  list: items.flatMap((item) => ('text' in item ? item.text : [])),
});

/**
 * Returns the first master, which runs `kubeadm init`, or undefined if it has no `init.yaml`. For
 * `setup.sh`, its login is `$through`, a working master chosen at run time.
 */
export function firstMaster(
  { site, isForScript }: ExportContext,
  written: readonly BundleFile[],
): SiteHost | undefined {
  const at = site.controlPlanes[0];
  const init = at && written.some(({ path }) => path === `${at.folder}${kubeadmFolder}/init.yaml`);
  if (at === undefined || init !== true) return undefined;
  return isForScript ? { ...at, login: '$through' } : at;
}

export function hasInstallScript(at: SiteHost, written: readonly BundleFile[]): boolean {
  return fileAt(`${at.folder}/install.sh`, written) !== undefined;
}

/**
 * The maximum number of hosts in one command, because arguments have a length limit and join tokens
 * expire.
 */
const mostInGroup = 100;

export function splitIntoBatches(hosts: readonly SiteHost[]): SiteHost[][] {
  return Array.from({ length: Math.ceil(hosts.length / mostInGroup) }, (_, group) =>
    hosts.slice(group * mostInGroup, (group + 1) * mostInGroup),
  );
}
