/**
 * `node dist-bench/files.js FOLDER` writes the files that the benchmark of the command line reads.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { manyHosts } from './models.ts';

const [folder = '.'] = process.argv.slice(2);
mkdirSync(folder, { recursive: true });
for (const hosts of [20, 1000, 9900])
  writeFileSync(path.join(folder, `${hosts}.topology.json`), JSON.stringify(manyHosts(hosts)));

const names = Array.from({ length: 7000 }, (_, at) => `node-${at + 1}`);
const lines = names.map(
  (name, at) => `${name} ansible_host=10.0.${Math.floor(at / 200)}.${(at % 200) + 11}`,
);
const [masters, workers] = [names.slice(0, 3), names.slice(3)];
writeFileSync(
  path.join(folder, 'inventory.ini'),
  [
    '[all]',
    ...lines,
    '[kube_control_plane]',
    ...masters,
    '[etcd]',
    ...masters,
    '[kube_node]',
    ...workers,
    '',
  ].join('\n'),
);
