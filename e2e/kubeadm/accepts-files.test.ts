import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { buildBundle } from '../../src/bundle/bundle.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { configDesigns } from '../configs/designs.ts';
import { runProgram } from '../configs/tools.ts';
import { toolsFolder } from '../lab/programs.ts';

const program = path.join(toolsFolder(path.resolve(import.meta.dirname, '../..')), 'kubeadm');

const hardened = {
  name: 'the manual’s example for a security review',
  build: () => {
    const page = readFileSync(new URL('../../docs/bundle.md', import.meta.url), 'utf8');
    const { cluster } = parse(/```yaml\n([^`]+)/.exec(page)?.[1] ?? '') as Topology;
    const design = topology().stacked(3).kubeVip('10.0.0.100').cluster(cluster).build();
    expect(JSON.stringify(buildBundle(design, { language: 'en' }).files)).toMatch(
      /kind: ClusterConfiguration.*oidc-ca-file.*tlsCipherSuites/,
    );
    return design;
  },
};

// `npm run lab:tools` builds it, if Go is installed.
it.skipIf(!existsSync(program))('kubeadm accepts the files of all designs', async () => {
  const { stdout } = await runProgram(program, ['version', '-o', 'short']);
  const release = stdout.trim();
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-kubeadm-'));
  try {
    const file = path.join(folder, 'kubeadm.yaml');
    for (const { name, build } of [...configDesigns, hardened]) {
      const design = build();
      // It refuses versions that it cannot install, and gates that its version no longer has.
      design.cluster.kubernetesVersion = release.replace(/^v/, '');
      delete design.cluster.featureGates;
      for (const { path: at, content } of buildBundle(design, { language: 'en' }).files) {
        if (!/kubeadm\/(?:init|join|join-worker)\.yaml$/.test(at)) continue;
        writeFileSync(
          file,
          content.replace(/^kubernetesVersion: .*/m, `kubernetesVersion: ${release}`),
        );
        const { status, stderr } = await runProgram(program, [
          'config',
          'validate',
          '--config',
          file,
        ]);
        expect(status, `${name}: ${at}\n${stderr}`).toBe(0);
      }
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
