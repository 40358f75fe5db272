import type { EnvVariable } from '../../format/env-file.ts';
import { isPrintable } from '../../format/text.ts';
import { etcdOptions, etcdOptionsWithProperty } from '../../design/model/etcd-settings.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import { withFeatureGates } from '../../design/model/releases/etcd-flags.ts';
import { parseRelease, type Release } from '../../design/model/releases/release.ts';
import type { EtcdCluster, ProgramOption } from '../../design/model/topology.ts';

/** Returns why a flag of the user is omitted, or undefined if it is written. */
function leftOut({ name, value }: ProgramOption): Localized | undefined {
  if (Object.hasOwn(etcdOptionsWithProperty, name)) return texts.property;
  // Every member needs a different name, so one value for all members is useless.
  if (name === 'name') return texts.ofEachMember;
  return isPrintable(value) ? undefined : texts.unprintable;
}

const texts = localizedTexts({
  property:
    'etcd cluster “{cluster}”: the flag {option} was skipped, because the design has a setting for it. Use that setting.',
  ofEachMember:
    'etcd cluster “{cluster}”: the flag {option} was skipped, because each member has its own value. Rename the members instead.',
  unprintable:
    'etcd cluster “{cluster}”: the flag {option} was skipped, because its value contains a character that config files cannot hold.',
});

/**
 * The user's flags that are written.
 * @param release the etcd version that reads them, which kubeadm chooses for stacked members
 */
export function writtenOptions(
  cluster: EtcdCluster,
  release: Release | undefined,
): readonly ProgramOption[] {
  const written = etcdOptions(cluster).filter((option) => leftOut(option) === undefined);
  return release?.minor === 6 ? withFeatureGates(written) : written;
}

/** Explains which of the user's flags are omitted, and why. */
export function etcdOptionNotes(cluster: EtcdCluster): Message[] {
  return etcdOptions(cluster).flatMap((option) => {
    const text = leftOut(option);
    return text === undefined
      ? []
      : [message(text, { cluster: cluster.name, option: option.name })];
  });
}

/** Replaces variables by the user's flags of the same name, and appends the other flags. */
export function withOptions(
  variables: readonly EnvVariable[],
  cluster: EtcdCluster,
): EnvVariable[] {
  const set = new Map(
    writtenOptions(cluster, parseRelease(cluster.version)).map(
      ({ name, value }): [string, EnvVariable] => {
        const variable = `ETCD_${name.toUpperCase().replaceAll('-', '_')}`;
        return [variable, { name: variable, value, comment: 'Set in the design.' }];
      },
    ),
  );
  const known = new Set(variables.map(({ name }) => name));
  return [
    ...variables.map((variable) => set.get(variable.name) ?? variable),
    ...[...set.values()].filter(({ name }) => !known.has(name)),
  ];
}
