import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { buildBundle } from '../../src/bundle/bundle.ts';
import { configDesigns } from '../configs/designs.ts';
import { runProgram } from '../configs/tools.ts';
import { toolsFolder } from '../lab/programs.ts';

const program = path.join(toolsFolder(path.resolve(import.meta.dirname, '../..')), 'kubeadm');

// `npm run lab:tools` builds it, if Go is installed.
it.skipIf(!existsSync(program))('kubeadm accepts the files of all designs', async () => {
  const { stdout } = await runProgram(program, ['version', '-o', 'short']);
  const release = stdout.trim();
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-kubeadm-'));
  try {
    const file = path.join(folder, 'kubeadm.yaml');
    for (const { name, build } of configDesigns) {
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
