import type { Message } from '../../design/model/message.ts';
import type { Site } from '../../design/site/site.ts';
import type { GivenConfig, HostReference } from '../configs/facts.ts';
import { findConfigsInText } from '../configs/pieces.ts';
import { hostOfPath } from '../configs/text/host-of-path.ts';
import { readHostRecord, withCollectedHosts, type HostRecord } from '../configs/tools/collected.ts';
import { hostProgramsIn, type HostProgram, type ReadFile } from './programs.ts';
import { unsetVariableNotes } from '../configs/text/unset-variable-notes.ts';

/** The files of one host, or one file that names no host. */
export interface HostFiles {
  /** The name of the host in the design, if the files show which one it is. */
  readonly host: string | undefined;
  /** The name or address of a host that the design certainly lacks. */
  readonly stranger: string | undefined;
  readonly record: HostRecord | undefined;
  readonly programs: readonly HostProgram[];
  readonly scripts: readonly GivenConfig[];
  readonly refused: readonly { readonly file: string; readonly message: Message }[];
}

/** Looks up the hosts of a design by a name or address from a file. */
export class DesignHosts {
  readonly #names = new Map<string, string>();

  constructor({ hosts }: Site) {
    for (const { name, host, addresses } of hosts) {
      for (const each of [host.name, name, ...addresses]) this.#names.set(each.toLowerCase(), name);
    }
  }

  /**
   * Returns the design's name for a host name or address. Also tries the name without its domain.
   */
  findName(text: string): string | undefined {
    const name = text.toLowerCase();
    const [short = ''] = name.split('.');
    return this.#names.get(name) ?? (/[a-z]/.test(short) ? this.#names.get(short) : undefined);
  }

  /**
   * Returns the design's name for a host reference. Addresses are preferred, because a config can
   * use any label as a name.
   */
  readonly nameOf = ({ names, addresses }: HostReference): string => {
    const all = addresses.length > 0 ? addresses : names;
    return all.map((each) => this.findName(each)).find(Boolean) ?? all[0] ?? '';
  };
}

/** Groups files by host, and reads them. */
export async function readFilesByHost(
  given: readonly GivenConfig[],
  hosts: DesignHosts,
): Promise<HostFiles[]> {
  const groups = new Map<string, GivenConfig[]>();
  const loose: GivenConfig[] = [];
  for (const each of withCollectedHosts(given)) {
    const source = { ...each, text: each.text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n') };
    const folders = each.file.split(/[/\\]/).slice(0, -1);
    const own = folders.includes('etc') ? folders.slice(0, folders.indexOf('etc')) : folders;
    const name =
      each.host?.names[0] ??
      own.findLast((part) => hosts.findName(part)) ??
      hostOfPath(each.file)?.names[0];
    if (name === undefined) loose.push(source);
    else groups.set(name, [...(groups.get(name) ?? []), source]);
  }
  const scripts = loose.filter((each) => parseConfigFiles([each]).read.some(isScript));
  const all: HostFiles[] = [];
  for (const [name, files] of groups) all.push(await readFilesOfHost(name, files, scripts, hosts));
  for (const file of loose) all.push(await readFilesOfHost(undefined, [file], scripts, hosts));
  return all;
}

const isScript = ({ facts }: ReadFile): boolean => facts.some(({ kind }) => kind === 'script');

async function readFilesOfHost(
  name: string | undefined,
  files: readonly GivenConfig[],
  shared: readonly GivenConfig[],
  hosts: DesignHosts,
): Promise<HostFiles> {
  const record = files.map(({ text }) => readHostRecord(text)).find(Boolean);
  const { read, refused } = parseConfigFiles([...files, ...shared]);
  const addresses = [...read.flatMap(addressesOfFileHost), ...(record?.addresses ?? [])];
  const nodeNames = read.flatMap(({ facts }) =>
    facts.flatMap((fact) => (fact.kind === 'machine' && fact.nodeName) || []),
  );
  const host = [name ?? '', ...addresses, ...nodeNames]
    .map((each) => hosts.findName(each))
    .find(Boolean);
  const isStranger = host === undefined && (record !== undefined || addresses.length > 0);
  return {
    host,
    stranger: isStranger ? (name ?? addresses[0]) : undefined,
    record,
    programs: await hostProgramsIn(read, hosts.nameOf),
    scripts: read.filter(isScript).map(({ source }) => source),
    refused,
  };
}

function addressesOfFileHost({ reader, facts }: ReadFile): readonly string[] {
  return facts.flatMap((fact) => {
    if (fact.kind === 'virtual-address') return fact.machine?.addresses ?? [];
    return fact.kind === 'machine' && (fact.isOnlyOwn === true || reader === 'etcd')
      ? fact.machine.addresses
      : [];
  });
}

function parseConfigFiles(files: readonly GivenConfig[]) {
  const read: ReadFile[] = [];
  const refused: HostFiles['refused'][number][] = [];
  let lacksKeys = false;
  for (const source of files) {
    for (const { text, reader } of findConfigsInText(source.text, source.file)) {
      if (reader.id === 'terraform') continue;
      const reading = reader.read(text, source.file);
      // Rejects a file with an unset variable, which would show as a false difference, or with a
      // doubtful health check, which could hide a real one.
      const [problem] = reading.ok
        ? [
            ...unsetVariableNotes(reader, text, source.file),
            ...reading.notes.filter(
              ({ leftOut }) => leftOut?.kind === 'expectation' || leftOut?.kind === 'check-target',
            ),
          ]
        : [reading];
      if (problem) {
        refused.push({ file: source.file, message: problem.message });
        lacksKeys ||= reader.id === 'k3s';
      } else if (reading.ok) read.push({ source, reader: reader.id, facts: reading.facts });
    }
  }
  // The keys of k3s and RKE2 are the sum of all files, so the others alone would differ falsely.
  return { read: read.filter(({ reader }) => !lacksKeys || reader !== 'k3s'), refused };
}
