import { appendFileSync } from 'node:fs';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { LabDesign } from '../design.ts';
import { repeatUntil } from '../run.ts';
import type { WholeHosts } from './hosts.ts';

/** Something of the product did not work, and the cluster cannot be used further. */
export class PlayFailure extends Error {}

/** One row of the report. A client writes while it runs. */
export interface WholePlay {
  readonly title: string;
  readonly run: () => Promise<void>;
  /** Seconds that the API may be away. */
  readonly predicted?: () => number;
  /** The runbook says that writes are lost. */
  readonly losesWrites?: true;
  /** It creates the cluster, so no client writes. */
  readonly startsEmpty?: true;
}

/** How a command ended, with all that it printed. */
export interface Ended {
  readonly status: number;
  readonly output: string;
}

/** No step and no block of commands takes this long. */
export const longestCommandMs = 60 * 60_000;

/** A whole cluster, and the record of what happens on it. */
export class WholeStage {
  readonly hosts: WholeHosts;
  /** The design that runs now. A plan changes it. */
  design: LabDesign;
  /** Faults of the current play that did not stop it. */
  faults: string[] = [];
  /** Called when the name of the API gets another address. */
  onNewAddress: ((design: LabDesign) => void) | undefined;
  readonly #log: string;
  readonly #began = Date.now();

  constructor(hosts: WholeHosts, design: LabDesign, log: string) {
    this.hosts = hosts;
    this.design = design;
    this.#log = log;
  }

  /** Shows progress. */
  say(text: string): void {
    const line = `${new Date(Date.now() - this.#began).toISOString().slice(11, 19)} ${text}\n`;
    process.stderr.write(line);
    this.record(`### ${line}`);
  }

  /** Writes only to the log. */
  record(text: string): void {
    appendFileSync(this.#log, text);
  }

  fault(text: string): void {
    this.faults.push(text);
    this.say(`  FAULT: ${text}`);
  }

  /** Waits for the end of a command, and logs what it prints. */
  async follow(child: ChildProcess): Promise<Ended> {
    let output = '';
    const hear = (text: string): void => {
      output += text;
      this.record(text);
    };
    child.stdout?.setEncoding('utf8').on('data', hear);
    child.stderr?.setEncoding('utf8').on('data', hear);
    try {
      const [status] = await once(child, 'close', {
        signal: AbortSignal.timeout(longestCommandMs),
      });
      return { status: typeof status === 'number' ? status : 1, output };
    } catch {
      child.kill('SIGKILL');
      throw new PlayFailure(`A command did not end.\n${lastLines(output)}`);
    }
  }

  /** Runs kubectl on the last master that has power. Plays lose the first ones. */
  kubectl(words: string, input = ''): Promise<string> {
    const running = this.hosts.running();
    const master = this.design.site.controlPlanes.findLast(({ name }) => running.includes(name));
    const kubectl = 'kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 30s';
    return this.hosts.sh(master?.name ?? '', `${kubectl} ${words}`, input);
  }

  /** Waits until the cluster is as designed. This does not rely on any check of the bundle. */
  async settle(): Promise<void> {
    let trouble = '';
    const look = async (): Promise<true | undefined> => {
      trouble = await this.#trouble().catch((error: unknown) => (error as Error).message);
      return trouble === '' ? true : undefined;
    };
    if (await repeatUntil(look, 420_000, 4000)) return;
    throw new PlayFailure(`The cluster is not healthy: ${trouble}`);
  }

  async #trouble(): Promise<string> {
    const { site, topology } = this.design;
    const ready = '.status.conditions[?(@.type=="Ready")].status';
    const list = async (kind: string, more: string): Promise<string[]> => {
      const columns = `'name:.metadata.name,ready:${ready}${more}'`;
      const text = await this.kubectl(`get ${kind} --no-headers -o custom-columns=${columns}`);
      return text.trim().replaceAll(/ +/g, ' ').split('\n').toSorted();
    };
    const nodes = await list('nodes', ',version:.status.nodeInfo.kubeletVersion');
    const wanted = [...site.controlPlanes, ...site.workers]
      .map(({ name }) => `${name} True v${topology.cluster.kubernetesVersion}`)
      .toSorted();
    if (nodes.join() !== wanted.join()) return `its nodes are ${nodes.join(', ')}`;
    const waiting = (await list('pods -n kube-system', ',phase:.status.phase')).filter(
      (pod) => !/ True | Succeeded$/.test(pod),
    );
    if (waiting.length > 0) return `these pods are not ready: ${waiting.join(', ')}`;
    // The state of a pod can be older than the last boot of its host.
    const readyz = `curl -fsSk -m 5 https://localhost:${topology.cluster.apiServerPort}/readyz`;
    await Promise.all(site.controlPlanes.map(({ name }) => this.hosts.sh(name, readyz)));
    return '';
  }
}

/** The end of an output, indented. */
export function lastLines(output: string): string {
  const lines = output.trimEnd().split('\n').slice(-25);
  return lines.map((line) => `    ${line}`).join('\n');
}
