import type { EtcdCluster } from '../../../design/model/topology.ts';
import type { RuleFix } from '../rule.ts';

/**
 * Returns the fix that removes these etcd flags, so that the bundle's own values apply. Undefined
 * if none is set.
 */
export function removeEtcdFlagsFix(
  { options }: EtcdCluster,
  names: readonly string[],
): RuleFix | undefined {
  const dropped = options.filter(({ name }) => names.includes(name));
  if (dropped.length === 0) return undefined;
  return {
    suggestion: 'Remove the flag {options}',
    data: { options: [...new Set(dropped.map(({ name }) => name))] },
    patch: { options: options.filter((option) => !dropped.includes(option)) },
  };
}
