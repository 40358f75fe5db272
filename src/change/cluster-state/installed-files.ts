import { sameValue } from '../../design/model/utils/same-value.ts';
import type { Topology } from '../../design/model/topology.ts';
import { filesOfHost, hostFilesDiffer, type FileTexts } from '../compare/host-files.ts';
import { clusterConfigurationIn } from '../compare/program-settings.ts';

/**
 * The programs that install.sh does not restart, because they must restart one host at a time to
 * keep the quorum.
 */
export type RestartedProgram = 'control-plane' | 'etcd' | 'kube-vip';

/**
 * Tracks during a plan which design's files each host has, and which design's files each program
 * was started with.
 */
export class InstalledFiles {
  readonly running: Topology;
  readonly #installed = new Map<string, readonly Topology[]>();
  readonly #started = new Map<`${RestartedProgram} ${string}`, Topology>();

  constructor(running: Topology) {
    this.running = running;
  }

  /** The design whose files a host has. */
  designOn(host: string): Topology {
    return this.#installed.get(host)?.at(-1) ?? this.running;
  }

  differFrom(design: Topology, host: string): boolean {
    return hostFilesDiffer(this.designOn(host), design, host);
  }

  /** Whether a design has other settings for kubeadm than a master has now, or had at the start. */
  changesClusterConfiguration(design: Topology, host: string): boolean {
    const wanted = clusterConfigurationIn(filesOfHost(design, host));
    return [this.running, this.designOn(host)].some(
      (each) => !sameValue(clusterConfigurationIn(filesOfHost(each, host)), wanted),
    );
  }

  filesOn(host: string): FileTexts {
    return filesOfHost(this.designOn(host), host);
  }

  /** The newest files of a host that had `path`. The host keeps it if later files lack it. */
  lastFilesWith(path: string, host: string): FileTexts | undefined {
    return [this.running, ...(this.#installed.get(host) ?? [])]
      .map((design) => filesOfHost(design, host))
      .findLast((files) => path in files);
  }

  /** The files that a program read when it started. */
  filesReadBy(program: RestartedProgram, host: string): FileTexts {
    return filesOfHost(this.#started.get(`${program} ${host}`) ?? this.running, host);
  }

  /**
   * Whether the settings that `program` was started with differ from those now in its host's files.
   */
  needsRestart(
    program: RestartedProgram,
    host: string,
    settingsIn: (files: FileTexts) => unknown,
  ): boolean {
    return !sameValue(settingsIn(this.filesReadBy(program, host)), settingsIn(this.filesOn(host)));
  }

  recordInstall(design: Topology, hosts: readonly string[]): void {
    for (const host of hosts)
      this.#installed.set(host, [...(this.#installed.get(host) ?? []), design]);
  }

  recordStart(program: RestartedProgram, hosts: readonly string[]): void {
    for (const host of hosts) this.#started.set(`${program} ${host}`, this.designOn(host));
  }
}
