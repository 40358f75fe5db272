import type { ChildProcess } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { ClientResult, ClientSettings } from '../client.ts';
import { clientPace } from '../control-plane.ts';
import type { LabDesign } from '../design.ts';
import { repeatUntil, startProcess } from '../run.ts';
import { operatorComputer } from './company.ts';
import { PlayFailure, type WholeStage } from './stage.ts';

/** What a client saw during a play. */
export interface WriteCount {
  readonly acknowledged: number;
  readonly failed: number;
  /** Acknowledged, but not there at the end. */
  readonly lost: number;
  /** The longest time in seconds between two acknowledged writes. */
  readonly gap: number;
}

export const writerPace = { ...clientPace, everyMs: 500 } as const;

const configMaps = '/api/v1/namespaces/default/configmaps';

/** @param names of the ConfigMaps that exist at the end */
export function countWrites(writes: readonly ClientResult[], names: Set<string>): WriteCount {
  const acknowledged = writes.filter(({ ok }) => ok);
  const times = acknowledged.map(({ at, took }) => at + took).toSorted((a, b) => a - b);
  const gaps = times.slice(1).map((time, before) => time - (times[before] ?? time));
  return {
    acknowledged: acknowledged.length,
    failed: writes.length - acknowledged.length,
    lost: acknowledged.filter(({ at }) => !names.has(`lab-${at}`)).length,
    gap: Math.round(Math.max(0, ...gaps) / 100) / 10,
  };
}

/** Runs an action while a client creates ConfigMaps, with the kubeconfig that `setup.sh` wrote. */
export async function whileWriting(
  stage: WholeStage,
  action: () => Promise<void>,
): Promise<WriteCount> {
  const writes: ClientResult[] = [];
  let client: ChildProcess | undefined;
  const aimAt = (design: LabDesign): void => {
    client?.stdin?.end();
    client = startWriter(stage, design);
    if (client.stdout === null) return;
    createInterface(client.stdout).on('line', (line) => {
      const result = JSON.parse(line) as ClientResult;
      if (result.kind === 'write') writes.push(result);
    });
  };
  const nextWrite = async (when: string): Promise<void> => {
    const now = Date.now();
    const found = async () => writes.findLast(({ at, ok }) => ok && at >= now);
    if (await repeatUntil(found, 120_000)) return;
    throw new PlayFailure(`A client cannot write ${when}: ${writes.at(-1)?.said}`);
  };
  stage.onNewAddress = aimAt;
  aimAt(stage.design);
  try {
    await nextWrite('before the play');
    await action();
    await nextWrite('after the play');
  } finally {
    stage.onNewAddress = undefined;
    client?.stdin?.end();
    for (const { at, said } of writes.filter(({ ok }) => !ok)) {
      stage.record(`failed write at ${new Date(at).toISOString()}: ${said}\n`);
    }
  }
  const counted = [...writes];
  const names = await stage.kubectl('get configmaps --chunk-size 0 -o name');
  return countWrites(counted, new Set(names.replaceAll('configmap/', '').split('\n')));
}

function startWriter({ hosts }: WholeStage, { site }: LabDesign): ChildProcess {
  const kubeconfig = readFileSync(path.join(hosts.folder, 'kubeconfig'), 'utf8');
  const saved = (field: string): string => {
    const file = path.join(hosts.folder, field);
    const data = new RegExp(`${field}-data: (\\S+)`).exec(kubeconfig)?.[1] ?? '';
    writeFileSync(file, Buffer.from(data, 'base64'), { mode: 0o600 });
    return file;
  };
  // A proxy on each node serves only that node.
  const { endpoint, addresses, port } = site.endpoint;
  const node = endpoint?.kind === 'node-proxy' ? site.workers.at(-1) : undefined;
  // This client knows one address, and plays lose the first masters.
  const hasSeveral = endpoint?.kind === 'node-proxy' || endpoint?.kind === 'dns';
  const address = hasSeveral ? addresses.at(-1) : addresses[0];
  const settings: ClientSettings = {
    ...writerPace,
    url: `https://${node === undefined ? address : '127.0.0.1'}:${port}`,
    certificate: saved('client-certificate'),
    key: saved('client-key'),
    write: {
      method: 'POST',
      path: configMaps,
      contentType: 'application/json',
      body: JSON.stringify({ metadata: { name: 'lab-{at}' } }),
    },
  };
  const program = path.join(path.dirname(process.argv[1] ?? ''), 'client.js');
  const inNetwork = ['-n', '-t', hosts.pidOf(node?.name ?? operatorComputer.name)];
  return startProcess('nsenter', [
    ...inNetwork,
    process.execPath,
    program,
    JSON.stringify(settings),
  ]);
}
