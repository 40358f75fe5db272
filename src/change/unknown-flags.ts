import { onAll } from '../bundle/shell/remote.ts';
import { failureHint, stepCommands } from '../bundle/shell/step.ts';
import { isPlainKubeadm } from '../design/model/installer.ts';
import type { ProgramOption } from '../design/model/topology.ts';
import { kubeadmFlagPatterns } from '../design/site/kubeadm-flags.ts';
import type { PlanItem, PlanStepKind } from './change-plan.ts';
import type { PlanDraft } from './draft.ts';
import { filesOfHost } from './host-files.ts';
import { livingMasters } from './hosts.ts';
import { controlPlaneSettings, flagsByProgram } from './program-settings.ts';

/** The steps in which kubeadm writes manifests. */
const writing: readonly PlanStepKind[] = ['add-master', 'restart-masters', 'upgrade-kubernetes'];

/** Flags that the bundle adds where they suit, and that an import therefore does not store. */
const ofBundle = ['shutdown-delay-duration=15s', 'goaway-chance=0[.]001'];

const flagPattern = ({ name, value }: ProgramOption): string =>
  `${name}=${/^[\w./:,=-]*$/.test(value) ? value : '.*'}`;

/**
 * Returns a check that fails if a manifest has a flag that neither kubeadm nor a design gives it.
 * kubeadm would drop that flag from a manifest that it rewrites, and a new master would lack it.
 * @param draft the finished plan
 * @param start a draft in the state before the first step
 */
export function unknownFlagChecks(draft: PlanDraft, start: PlanDraft): PlanItem[] {
  const masters = livingMasters(start);
  const [first] = masters;
  const writes = draft.steps.some(({ kind }) => writing.includes(kind));
  if (first === undefined || !writes || !isPlainKubeadm(start.now.cluster)) return [];
  const stated = [start.installed.running, draft.goal].flatMap((design) => {
    const [master] = draft.siteOf(design).controlPlanes;
    return flagsByProgram(master && controlPlaneSettings(filesOfHost(design, master.host.id)));
  });
  // `dropMasterAddressFlags` removes flags with a master's own address on purpose.
  const ownAddress = `[a-z-]+=(.*[^0-9a-f])?(${masters.map(({ address, name }) => address ?? name).join('|')})([^0-9a-f].*)?`;
  const commands = flagsByProgram().map(([program]) => {
    const known = new Set([
      ...kubeadmFlagPatterns(program),
      ...stated.flatMap(([name, options]) => (name === program ? options.map(flagPattern) : [])),
      ...(program === 'kube-apiserver' ? ofBundle : []),
      ownAddress,
    ]);
    const flags = `grep -sHE "^ *- .?--" /etc/kubernetes/manifests/${program}.yaml`;
    const unknown = `grep -vE -e "--(${[...known].join('|')})[^a-zA-Z0-9]*$"`;
    // Prints only the names, because a value can be a secret.
    return onAll(masters, `! ${flags} | ${unknown} | cut -d= -f1 | grep .`);
  });
  return [
    failureHint({
      en: 'The manifests may have only flags that kubeadm or a design gives them, because kubeadm writes manifests in this plan and leaves other flags out. If a flag is listed here, enter it with its value in both designs, and plan again.',
    }),
    stepCommands(...commands),
  ];
}
