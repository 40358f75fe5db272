import { bindAddressProblems } from '../../verdict/conditions/masters.ts';
import { violationsOf } from '../../verdict/conditions/violations.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { ProgramOption, Topology } from '../../design/model/topology.ts';

const left: Localized = {
  en: 'The plan omits {options}, because these flags contain one master’s address but would apply to all masters. That master keeps its flags until its next upgrade.',
};

/**
 * Defaults for a problem's `data`, which omits the program and flag for kube-apiserver's
 * `bind-address`.
 */
const usual = { program: 'kube-apiserver', option: 'bind-address', address: '' };

/**
 * Removes flags that contain one master's address, such as `bind-address`, if the target has
 * several masters. Otherwise joining masters would get the address of the first one.
 * @param now the running design. Its first master has the flags, but new ones must not get them
 */
export function dropMasterAddressFlags(
  now: Topology,
  goal: Topology,
): { readonly now: Topology; readonly goal: Topology; readonly notes: readonly Message[] } {
  const index = indexTopology(goal);
  const found = violationsOf(bindAddressProblems, index).flatMap((problem) => {
    if (problem.says === undefined || problem.says === 'local') {
      return [];
    }
    const { program, option, address } = { ...usual, ...problem.data };
    return [{ program, option, address: String(address) }];
  });
  if (found.length === 0) return { now, goal, notes: [] };
  const remainingFlags = (program: string, options: readonly ProgramOption[]): ProgramOption[] =>
    options.filter(
      ({ name }) => !found.some((each) => each.program === program && each.option === name),
    );
  const withoutAddressFlags = (design: Topology): Topology => ({
    ...design,
    cluster: {
      ...design.cluster,
      apiServerOptions: remainingFlags('kube-apiserver', design.cluster.apiServerOptions),
      controllerManagerOptions: remainingFlags(
        'kube-controller-manager',
        design.cluster.controllerManagerOptions,
      ),
      schedulerOptions: remainingFlags('kube-scheduler', design.cluster.schedulerOptions),
    },
    etcdClusters: design.etcdClusters.map((cluster) =>
      cluster.placement === 'stacked'
        ? { ...cluster, options: remainingFlags('etcd', cluster.options) }
        : cluster,
    ),
  });
  const options = found.map(({ program, option, address }) => `${program} ${option}=${address}`);
  return {
    now: withoutAddressFlags(now),
    goal: withoutAddressFlags(goal),
    notes: [message(left, { options })],
  };
}
