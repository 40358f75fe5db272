import { isBundledFile } from '../../design/site/api-server-settings.ts';
import { isPrintable } from '../../format/text.ts';
import { YamlMapping, type YamlValue } from '../../format/yaml.ts';
import { message, type Message } from '../../design/model/message.ts';
import type { Cluster } from '../../design/model/topology.ts';
import {
  controlPlanePrograms,
  extraVolumes,
  fileOptions,
  folderOf,
  logOption,
  plainPath,
  type ControlPlaneProgram,
} from '../../design/site/extra-volumes.ts';

/** One entry of kubeadm's `extraArgs`. */
export interface Argument {
  readonly name: string;
  readonly value: string;
  readonly comment?: string;
}

/**
 * Returns the settings of a control plane component in ClusterConfiguration: first the bundle's
 * flags, unless the user sets the same flag, then the user's flags (kubeadm accepts repeated
 * names). Files in the flags are mounted, because a static pod cannot see them otherwise. Empty if
 * there is nothing to set.
 */
export function extraArgsAndVolumes(
  program: ControlPlaneProgram,
  own: readonly Argument[],
  cluster: Cluster,
): readonly { readonly key: string; readonly value: YamlValue }[] {
  const options = cluster[controlPlanePrograms[program].options];
  const written = options.filter(({ value }) => isPrintable(value));
  const named = new Set(written.map(({ name }) => name));
  const extraArgs = [...own.filter(({ name }) => !named.has(name)), ...written].map(extraArgument);
  const volumes = extraVolumes(cluster, program).map((volume) => ({ ...volume }));
  return [
    ...(extraArgs.length === 0 ? [] : [{ key: 'extraArgs', value: extraArgs }]),
    ...(volumes.length === 0 ? [] : [{ key: 'extraVolumes', value: volumes }]),
  ];
}

export function extraArgument({ name, value, comment }: Argument): YamlMapping {
  return new YamlMapping([
    { key: 'name', value: name, ...(comment === undefined ? {} : { comment }) },
    { key: 'value', value },
  ]);
}

/**
 * Returns notes on control plane flags that need the user's action, such as a flag that names a
 * file that the bundle does not create.
 */
export function controlPlaneFlagNotes(cluster: Cluster): Message[] {
  const overrides = cluster.apiServerOptions.some(({ name }) => name === 'etcd-servers-overrides');
  const events = cluster.eventsEtcd === true && !overrides ? [message(texts.events)] : [];
  const ofOptions = Object.entries(controlPlanePrograms).flatMap(([program, { options }]) =>
    cluster[options].flatMap(({ name: option, value }): Message[] => {
      if (!isPrintable(value)) return [];
      if (option === logOption) {
        return value === '-' || plainPath.test(folderOf(value))
          ? []
          : [message(texts.notMounted, { program, option, path: value })];
      }
      if (!fileOptions.has(option) || isBundledFile(cluster, value)) return [];
      const text = plainPath.test(value) ? texts.fileNeeded : texts.notMounted;
      return [message(text, { program, option, path: value })];
    }),
  );
  return [...events, ...ofOptions];
}

const texts = {
  events: {
    en: 'The etcd cluster for events is not part of the design. Set its addresses in the kube-apiserver flag etcd-servers-overrides.',
  },
  fileNeeded: {
    en: 'The {program} flag {option} needs {path}, which the bundle does not create. Put that file on every master before you run kubeadm.',
  },
  notMounted: {
    en: 'The {program} flag {option} uses “{path}”, which is not a plain absolute path. Quorate therefore does not mount it, so the static pod cannot see the file.',
  },
} as const;
