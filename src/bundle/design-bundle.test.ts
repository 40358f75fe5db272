import { describe, expect, it } from 'vitest';
import { templates } from '../design/model/templates/registry.ts';
import { topology } from '../testing/topology-builder.ts';
import type { Topology } from '../design/model/topology.ts';
import { buildDesignBundle } from './design-bundle.ts';
import { mostHostsInPicture } from './documents/readme-picture.ts';

describe('buildDesignBundle', () => {
  it('adds the diagrams and the verdict to the configs', () => {
    const template = templates.find(({ id }) => id === 'bad-two-zones-2-1');
    const { files } = buildDesignBundle(template!.build(), 'en');
    const content = (path: string) => files.find((file) => file.path === path)?.content ?? '';
    expect(content('docs/cluster.mmd')).toMatch(/^flowchart /m);
    expect(content('docs/cluster.mmd')).toMatch(/accTitle: [^]*in zone-a/);
    expect(content('docs/verdict.md')).toContain('| zones | 0 | 2 | ');
    expect(content('docs/verdict.md')).toContain('failure-domain/zone-not-survived');
    expect(content('docs/verdict.md')).toMatch(
      /API: reads and writes \| 99\.\d+% \| \d+ min\/year/,
    );
    expect(content('docs/verdict.md')).toMatch(/\| Zone \| 99\.9500?% \| assumption/);
    expect(files.some(({ path }) => path.startsWith('hosts/'))).toBe(true);
    expect(content('README.md')).toContain('`docs/`');
  });

  it.each(['kubeadm', 'rke2'] as const)('shows the picture in the README for %s', (installer) => {
    const design = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    design.cluster.installer = installer;
    const { files } = buildDesignBundle(design, 'en');
    const content = (path: string) => files.find((file) => file.path === path)?.content ?? '';
    expect(content('README.md')).toMatch(/^!\[.+\]\(docs\/picture\.svg\)$/m);
    expect(content('docs/picture.svg')).toMatch(/^<svg .*10\.0\.0\.100/s);
  });

  it('has neither the picture nor a link to it for a very large design', () => {
    const design = topology().stacked(3).workers(mostHostsInPicture).build();
    const { files } = buildDesignBundle(design, 'en');
    expect(files.filter((file) => `${file.path} ${file.content}`.includes('picture.svg'))).toEqual(
      [],
    );
  });

  it('describes the exported files, not the faults of imported ones', () => {
    const drawn = () => topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');
    const imported = drawn().with(({ components, endpoints }) => {
      for (const element of [...components, ...endpoints]) {
        if (element.kind === 'load-balancer') {
          element.faults = [{ kind: 'masters-down', place: 'lb1/haproxy.cfg:3', about: '/readyz' }];
        }
        if (element.kind === 'vip') {
          element.faults = [{ kind: 'check-on-unused-port', place: 'lb1/check.sh:3', about: '9' }];
        }
      }
    });
    const said = (design: Topology): string[] =>
      buildDesignBundle(design, 'en').files.flatMap(({ path, content }) =>
        /^README|^docs\/(?!verdict|picture)/.test(path)
          ? [
              content.replaceAll(
                /topology \w+|^ *(?:accDescr|quorate-verdict|classDef (?:amber|red)).*|^The design in .*\n\nWith these files .*?running: /gm,
                '',
              ),
            ]
          : [],
      );
    expect(said(imported.build())).toEqual(said(drawn().build()));
  });

  it('mentions waivers in the README and the verdict', () => {
    const design = templates.find(({ id }) => id === 'bad-two-zones-2-1')!.build();
    design.checks.waivers.push(
      { rule: 'failure-domain/zone-not-survived', severity: 'off', reason: 'One *site* only' },
      { rule: 'etcd/two-zones', severity: 'info', reason: 'Until spring' },
    );
    const { files } = buildDesignBundle(design, 'en');
    const content = (path: string) => files.find((file) => file.path === path)?.content ?? '';
    expect(content('README.md')).toContain(
      '| `failure-domain/zone-not-survived` | all problems from this rule | off | One \\*site\\* only |',
    );
    const [found, waived] = content('docs/verdict.md').split('## Waived');
    expect(found).not.toContain('zone-not-survived');
    expect(found).toMatch(
      /- Note: .*`etcd\/two-zones`.* Default severity: \w+\. Changed because: Until spring/,
    );
    expect(waived).toMatch(/- Error: .*zone-not-survived.* Reason: One \\\*site\\\* only/);
  });
});
