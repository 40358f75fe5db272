import { faultyElements } from '../../verdict/conditions/imported-faults.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { withLabel } from '../../report/blocks/inline.ts';
import type { GivenConfig } from '../configs/facts.ts';
import { withInstalledPasswords, designedFiles } from './designed-files.ts';
import {
  createDifference,
  differencesOf,
  isCheckUnknown,
  type HostDifference,
} from './differences.ts';
import { listKinds, type HostProgram } from './programs.ts';
import { DesignHosts, hostFilesIn, type HostFiles } from './running-hosts.ts';
import { sayUncompared } from './uncompared-settings.ts';

const texts = localizedTexts({
  absent: 'The host does not have it.',
  stopped: 'It does not run.',
  unplanned: 'The design does not have it on this host.',
  stranger: 'The design does not have this host.',
  password: 'The VRRP password differs from that on {other}.',
  noFiles: '{host}: No file of this host was read.',
  noProgram: '{host}: No file of {programs} was read.',
  noScript: '{host}: The check script of keepalived was not read.',
  noCounterpart: '{host}: The bundle of this design has no files for {programs}.',
  onlyInputs:
    'Of {hosts}, only the input files of kubeadm were compared. Use collect.sh to compare what runs.',
  otherVip: 'The VIP {address} on {host} is not in the design, and was not compared.',
  unplaced: '{file} fits no host of the design, and was not compared.',
});

/** A program as designed and as found. One of them can be absent. */
export interface ComparedProgram {
  readonly host: string | undefined;
  readonly designed: HostProgram | undefined;
  readonly running: HostProgram | undefined;
  /** The files of its host's scripts on both sides. */
  readonly scripts: readonly (readonly GivenConfig[])[];
  readonly differences: readonly HostDifference[];
}

/** A host that was not compared, or only in part. */
export interface NotCompared {
  readonly host: string;
  readonly message: Message;
}

export interface ComparedHosts {
  readonly programs: readonly ComparedProgram[];
  readonly notCompared: readonly NotCompared[];
  /** Limits of the comparison that leave no host of the design open. */
  readonly notes: readonly Message[];
  /** Whether a host of the design has a known kind of file that could not be read. */
  readonly hasRefusedFiles: boolean;
}

const isList = ({ kind }: HostProgram): boolean => (listKinds as readonly string[]).includes(kind);
const isInput = ({ kind }: HostProgram): boolean => kind === 'kubeadm';
/** The programs that kubeadm makes from its input. */
const isPod = ({ source }: HostProgram): boolean => source.file.includes('/manifests/');

/** Compares each program on each host with the design. What was not read is never a difference. */
export async function compareHosts(
  design: Topology,
  given: readonly GivenConfig[],
): Promise<ComparedHosts> {
  const { topology, site, files } = designedFiles(design);
  const hosts = new DesignHosts(site);
  const comparison = new Comparison(
    topology,
    await hostFilesIn(files, hosts),
    await hostFilesIn(withInstalledPasswords(given, topology, site), hosts),
  );
  comparison.compareLists();
  comparison.placeOthers();
  for (const at of site.hosts) comparison.compareHost(at.name, at.controlPlane !== undefined);
  const result = comparison.result();
  return { ...result, notes: [...result.notes, sayUncompared(topology)] };
}

class Comparison {
  readonly #designed: readonly HostFiles[];
  readonly #running: HostFiles[];
  readonly #faults: ReadonlySet<string>;
  readonly #vips: ReadonlySet<string>;
  readonly #programs: ComparedProgram[] = [];
  readonly #notCompared: NotCompared[] = [];
  readonly #notes: Message[] = [];
  readonly #onlyInputs: string[] = [];

  constructor(design: Topology, designed: readonly HostFiles[], running: readonly HostFiles[]) {
    this.#designed = designed;
    this.#running = [...running];
    const faults = faultyElements(indexTopology(design)).flatMap((each) => each.faults);
    this.#faults = new Set(faults.map(({ kind }) => kind));
    this.#vips = new Set(
      designed.flatMap(({ programs }) => programs.filter(isVip).map(({ key }) => key)),
    );
  }

  result(): ComparedHosts {
    const hosts = this.#onlyInputs;
    return {
      programs: withPasswords(this.#programs),
      notCompared: this.#notCompared,
      hasRefusedFiles: this.#running.some(
        ({ host, refused }) => host !== undefined && refused.length > 0,
      ),
      notes: [...(hosts.length > 0 ? [message(texts.onlyInputs, { hosts })] : []), ...this.#notes],
    };
  }

  /** Each master gives the same lists, so an answer that is missing on one of them does no harm. */
  compareLists(): void {
    const designed = this.#designed.flatMap(({ programs }) => programs.filter(isList));
    const given = this.#running.flatMap(({ programs }) => programs.filter(isList));
    const seen = new Set<string>();
    for (const running of given) {
      const key = JSON.stringify([running.kind, [...running.values].map(([a, b]) => a + b.raw)]);
      const [closest] = this.#byLikeness(designed, running);
      if (closest !== undefined && !seen.has(key)) this.#pair(undefined, closest, running, []);
      seen.add(key);
    }
    for (const { record } of this.#running) {
      for (const gap of record?.gaps ?? []) {
        const isOpen =
          gap.kind === 'unanswered' && !given.some((a) => gap.about.startsWith(a.kind));
        if (isOpen) this.#notCompared.push({ host: record?.name ?? '', message: gap.message });
      }
    }
  }

  /** A file that does not show its host is that of the free host whose design is most like it. */
  placeOthers(): void {
    for (const files of this.#running.filter(({ host }) => host === undefined)) {
      const { stranger, record } = files;
      this.#notes.push(...files.refused.map((each) => withLabel(each.file, each.message)));
      const lost = record?.gaps.find(({ kind }) => kind === 'unreached');
      if (lost) this.#notCompared.push({ host: record?.name ?? '', message: lost.message });
      for (const running of files.programs.filter((each) => !isList(each))) {
        if (stranger !== undefined) {
          this.#extra(stranger, running, files, texts.stranger);
          continue;
        }
        const free = this.#designed
          .filter(({ host }) => !this.#on(host).some((each) => isCounterpart(each, running)))
          .flatMap(({ programs }) => programs);
        const host = this.#byLikeness(free, running)[0]?.source.host?.names[0];
        if (host !== undefined) this.#running.push({ ...files, host, programs: [running] });
        else this.#notes.push(message(texts.unplaced, { file: running.source.file }));
      }
    }
  }

  compareHost(host: string, isMaster: boolean): void {
    const own = this.#designed.find((each) => each.host === host);
    const given = this.#running.filter((each) => each.host === host);
    const record = given.map((each) => each.record).find(Boolean);
    const open = (said: Message): void => void this.#notCompared.push({ host, message: said });
    const gaps = given.flatMap((each) => each.record?.gaps ?? []);
    const lost = gaps.find(({ kind }) => kind === 'unreached');
    if (lost !== undefined) return open(lost.message);
    const scripts = [own?.scripts ?? [], given.flatMap((each) => each.scripts)];
    const left = this.#on(host);
    const hasInput = left.some(isInput);
    const isRead = left.length > 0 || record !== undefined;
    const unread: HostProgram[] = [];
    for (const designed of own?.programs ?? []) {
      const running = this.#take(left, designed);
      if (running !== undefined) {
        const isStopped = record?.programs.get(running.name) === 'stopped';
        const stopped = createDifference(host, running, 'process', message(texts.stopped));
        this.#pair(host, designed, running, scripts, isStopped ? [stopped] : []);
        if (isCheckUnknown(running)) open(message(texts.noScript, { host }));
      } else if (isInput(designed)) continue;
      else if (record !== undefined && isAbsent(designed, given)) {
        const differences = [createDifference(host, designed, 'program', message(texts.absent))];
        this.#programs.push({ host, designed, running, scripts, differences });
      } else unread.push(designed);
    }
    const replaced = hasInput ? unread.filter(isPod) : [];
    if (replaced.length > 0) this.#onlyInputs.push(host);
    const programs = unread.filter((each) => !replaced.includes(each)).map(({ name }) => name);
    const isListed = this.#programs.some(({ running }) => running?.kind === 'nodes');
    if (!isRead && (programs.length > 0 || !isListed || isMaster)) {
      open(message(texts.noFiles, { host }));
    } else if (programs.length > 0) open(message(texts.noProgram, { host, programs }));
    if (programs.length > 0) {
      for (const { kind, message: said } of gaps) if (kind !== 'unanswered') open(said);
      for (const each of given.flatMap(({ refused }) => refused)) {
        open(withLabel(each.file, each.message));
      }
    }
    // The bundle for another installer than kubeadm has only the files of the front.
    const isForeign = isMaster && !(own?.programs ?? []).some(isPod);
    const foreign = isForeign ? left.filter(({ kind }) => /^(?:kube-|etcd)/.test(kind)) : [];
    if (isForeign && isRead) {
      open(message(texts.noCounterpart, { host, programs: ['kube-apiserver'] }));
    }
    for (const running of left.filter((each) => !foreign.includes(each))) {
      this.#extra(host, running, { record, scripts: scripts[1] ?? [] }, texts.unplanned);
    }
  }

  #on(host: string | undefined): HostProgram[] {
    return this.#running
      .flatMap((each) => (each.host === host ? each.programs : []))
      .filter((each) => !isList(each));
  }

  /** Removes the counterpart from the list. A VIP with an unknown address has replaced a known one. */
  #take(left: HostProgram[], designed: HostProgram): HostProgram | undefined {
    const isNewVip = (each: HostProgram): boolean =>
      each.kind === designed.kind && isVip(each) && !this.#vips.has(each.key);
    const same = this.#byLikeness(left, designed).find(({ key }) => key === designed.key);
    const found = same ?? left.find(isNewVip);
    if (found !== undefined) left.splice(left.indexOf(found), 1);
    return found;
  }

  #byLikeness(all: readonly HostProgram[], wanted: HostProgram): HostProgram[] {
    const distance = (each: HostProgram) => differencesOf('', each, wanted, this.#faults).length;
    return all
      .filter((each) => each.kind === wanted.kind && (!isInput(each) || each.key === wanted.key))
      .toSorted((a, b) => distance(a) - distance(b));
  }

  #pair(
    host: string | undefined,
    designed: HostProgram,
    running: HostProgram,
    scripts: ComparedProgram['scripts'],
    more: readonly HostDifference[] = [],
  ): void {
    const differences = [...more, ...differencesOf(host, designed, running, this.#faults)];
    this.#programs.push({ host, designed, running, scripts, differences });
  }

  #extra(
    host: string,
    running: HostProgram,
    { record, scripts }: Pick<HostFiles, 'record' | 'scripts'>,
    text: (typeof texts)[keyof typeof texts],
  ): void {
    // A config that no process reads is a leftover.
    if (record?.programs.get(running.name) === 'stopped') return;
    if (isVip(running) && !this.#vips.has(running.key)) {
      this.#notes.push(message(texts.otherVip, { address: running.key, host }));
    } else if (isInput(running) && text !== texts.stranger) {
      this.#notes.push(message(texts.unplaced, { file: running.source.file }));
    } else {
      const differences = [createDifference(host, running, 'program', message(text))];
      this.#programs.push({
        host,
        designed: undefined,
        running,
        scripts: [[], scripts],
        differences,
      });
    }
  }
}

function isVip({ kind }: HostProgram): boolean {
  return kind === 'keepalived' || kind === 'kube-vip';
}

function isCounterpart(a: HostProgram, b: HostProgram): boolean {
  return a.kind === b.kind && a.key === b.key;
}

/** Whether `collect.sh` looked for a program and found none, as opposed to one that was not read. */
function isAbsent({ name }: HostProgram, given: readonly HostFiles[]): boolean {
  return given.every(({ record, programs }) => {
    const isUnread = record?.programs.has(name) && !programs.some((each) => each.name === name);
    return isUnread !== true;
  });
}

/** No design has the password of VRRP, so the hosts of a VIP are compared with each other. */
function withPasswords(all: readonly ComparedProgram[]): ComparedProgram[] {
  const guarded = all.filter(({ running }) => running?.password);
  return all.map((each) => {
    const { host, running } = each;
    if (!running?.password) return each;
    const other = guarded.find((first) => first.running?.key === running.key);
    if (other?.running?.password === running.password) return each;
    const said = message(texts.password, { other: other?.host ?? '' });
    const differences = [...each.differences, createDifference(host, running, 'password', said)];
    return { ...each, differences };
  });
}
