import { findSecrets } from '../../../design/model/secrets/secrets.ts';
import { limits, type ProgramOption } from '../../../design/model/topology.ts';
import type { GivenOption } from '../text/command-words.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import type { ConfigValue } from '../text/yaml-file.ts';

/**
 * Returns a version without `v` and without a suffix such as `+k3s1`. Undefined for `stable` and
 * other texts without a version.
 */
export function readKubernetesVersion(text: string | undefined): string | undefined {
  return /^v?(1\.\d{1,3}(?:\.\d{1,3})?)(?![\d.])/.exec(text ?? '')?.[1];
}

/** Returns the oldest of `versions`, which counts as the cluster's version during an upgrade. */
export function oldestRelease(versions: readonly (string | undefined)[]): string | undefined {
  const sortKey = (version: string): number => {
    const [, minor = '0', patch = '0'] = version.split('.');
    return Number(minor) * 1000 + Number(patch);
  };
  return versions
    .flatMap((version) => version ?? [])
    .toSorted((a, b) => sortKey(a) - sortKey(b))
    .at(0);
}

/** Splits a comma-separated list of networks. */
export function subnetsOf(text: string | undefined): string[] | undefined {
  const found = (text ?? '').split(/[,\s]+/).filter(Boolean);
  return found.length === 0 || hasPlaceholder(text ?? '') ? undefined : found;
}

/** Returns `text`, or undefined if it contains a template placeholder. */
export function unlessPlaceholder(text: string | undefined): string | undefined {
  return hasPlaceholder(text ?? '') ? undefined : text;
}

/** A whole number. Undefined for everything else. */
export function wholeNumber(text: string | undefined): number | undefined {
  return /^\d{1,15}$/.test(text ?? '') ? Number(text) : undefined;
}

export function readPort(text: string | undefined): number | undefined {
  const port = wholeNumber(text);
  return port !== undefined && port > 0 && port < 65_536 ? port : undefined;
}

/** `extraArgs` of kubeadm: a mapping, or from v1beta4 a list of names and values. */
export function extraArgs(args: ConfigValue | undefined): GivenOption[] {
  const listed = (args?.items() ?? []).flatMap((item): [string, ConfigValue | undefined][] => {
    const name = item.at('name')?.text();
    return name === undefined ? [] : [[name, item.at('value')]];
  });
  return [...(args?.entries() ?? []), ...listed].flatMap(([name, value]) => {
    // Keeps flags with an empty value, which turns a setting off.
    return value === undefined ? [] : [{ name, value: value.text() ?? '', line: value.line }];
  });
}

/** The flags in `extraArgs` of a program that the design keeps. Undefined if there are none. */
export function keptExtraArgs(program: ConfigValue | undefined): ProgramOption[] | undefined {
  const options = optionsToKeep(extraArgs(program?.at('extraArgs')));
  return options.length > 0 ? options : undefined;
}

/** Flag values that the export adds itself if suitable, so the design need not store them. */
const usual: Readonly<Record<string, string>> = {
  'shutdown-delay-duration': '15s',
  'goaway-chance': '0.001',
};

/**
 * Returns the flags that the design keeps, without secrets, placeholders, overlong values and
 * invalid names.
 */
export function optionsToKeep(options: readonly GivenOption[]): ProgramOption[] {
  return options
    .filter(
      ({ name, value }) =>
        /^[a-z][a-z0-9-]{0,63}$/.test(name) &&
        value.length <= limits.text &&
        usual[name] !== value &&
        !hasPlaceholder(value) &&
        findSecrets([{ name, value }]).length === 0,
    )
    .map(({ name, value }) => ({ name, value }));
}
