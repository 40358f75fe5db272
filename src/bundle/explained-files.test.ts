import { describe, expect, it } from 'vitest';
import { distributionSamples } from '../testing/distribution-designs.ts';
import { topology } from '../testing/topology-builder.ts';
import type { BundleFile } from './exporter.ts';
import { explainFile, explanations } from './explanations/explain-file.ts';
import { templates } from '../design/model/templates/registry.ts';
import { buildBundle } from './bundle.ts';
import { buildDesignBundle } from './design-bundle.ts';
import { fileKind, fileKinds } from './file-kinds.ts';
import { localized } from '../design/model/message.ts';

const files: readonly BundleFile[] = [
  ...templates.map((template) => template.build()),
  // Covers features that no template has.
  topology()
    .zones(2)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ components }) => {
      for (const each of components) if (each.kind === 'load-balancer') each.software = 'nginx';
    })
    .build(),
  topology()
    .cluster({ registryMirrors: ['docker.io=https://mirror.example.com'] })
    .cluster({ httpProxy: 'proxy.example.com:3128', auditLog: true, encryptSecrets: true })
    .zones(2)
    .stacked(3)
    .kubeVip('10.0.0.100')
    .with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, { backupTarget: 's3://backup' }))
    .build(),
  topology().cluster({ podNetwork: 'cilium' }).stacked(3).externalLoadBalancer().build(),
  topology().stacked(3).workers(1).nodeProxy().build(),
  ...distributionSamples().map(({ design }) => design),
  topology().cluster({ installer: 'rke2' }).stacked(3).externalLoadBalancer().build(),
  topology()
    .stacked(3)
    .with((document) => {
      document.endpoints.push({ id: 'dns', kind: 'dns', name: 'api' });
      document.links.push({ id: 'd', kind: 'forwards', from: 'dns', to: 'm1', mode: 'active' });
    })
    .build(),
]
  .flatMap((design) => buildDesignBundle(design, 'en').files)
  .concat(
    buildBundle(topology().stacked(3).build(), { language: 'en', download: 'configs' }).files,
  );

describe('explanations of files', () => {
  it('exist for every file', () => {
    const silent = files.filter((file) => explainFile(file) === undefined).map(({ path }) => path);
    expect([...new Set(silent)]).toEqual([]);
  });

  it('match a line in at least one bundle', () => {
    const unused = explanations.flatMap(({ path, lines }) => {
      const texts = files
        .filter((file) => path.test(file.path))
        .flatMap(({ content }) => content.split('\n').map((line) => line.trim()));
      // A missing path is reported like a missing line.
      if (texts.length === 0) return [{ line: path }];
      return lines.filter(({ line }) => !texts.some((text) => line.test(text)));
    });
    expect(unused.map(({ line }) => String(line))).toEqual([]);
  });

  it('cover every kind of config, with a source', () => {
    const explained = new Set(
      files
        .filter((file) => (explainFile(file)?.lines.length ?? 0) > 0)
        .map(({ path }) => fileKind(path)),
    );
    const plain = new Set(['docs', 'dns']);
    expect(fileKinds.filter((kind) => !plain.has(kind) && !explained.has(kind))).toEqual([]);
    for (const { about, lines } of explanations) {
      for (const { reason, source } of [{ reason: about, source: '-' }, ...lines]) {
        expect(localized(reason).en).toMatch(/\S/);
        expect(source).toMatch(/\S/);
      }
    }
  });

  it('refer to the correct line', () => {
    const cfg = files.find(({ path }) => path.endsWith('haproxy.cfg'));
    const { lines = [] } = (cfg && explainFile(cfg)) ?? {};
    expect(lines.length).toBeGreaterThan(8);
    for (const { line, text } of lines) {
      expect(cfg?.content.split('\n')[line - 1]?.trim()).toBe(text);
    }
  });
});
