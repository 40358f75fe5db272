import type { TopologyIndex } from '../../../design/graph/topology-index.ts';

/** The properties with the user's flags for each control plane program. */
export type OptionList = 'apiServerOptions' | 'controllerManagerOptions' | 'schedulerOptions';

export const programOfOptions = {
  apiServerOptions: 'kube-apiserver',
  controllerManagerOptions: 'kube-controller-manager',
  schedulerOptions: 'kube-scheduler',
} as const satisfies Record<OptionList, string>;

/** Returns the settings without a flag, so that the default of the program or the bundle applies. */
export function withoutOption({ topology }: TopologyIndex, list: OptionList, name: string) {
  return { [list]: topology.cluster[list].filter((option) => option.name !== name) };
}
