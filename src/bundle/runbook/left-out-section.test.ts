import { describe, expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import { buildBundle } from '../bundle.ts';

function bundleWithReadme(design: TopologyBuilder) {
  const made = buildBundle(design.build(), { language: 'en' });
  const readme = made.files.find(({ path }) => path === 'README.md')?.content ?? '';
  return { ...made, readme };
}

const complete = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');

describe('files missing in a bundle', () => {
  it('are listed in its README, with what to do', () => {
    const design = topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(2)
      .vip('')
      .with(({ hosts }) => {
        const host = hosts.find(({ name }) => name === 'master-2');
        if (host) host.addresses = [];
      });
    const { readme, notes } = bundleWithReadme(design);
    expect(notes.length).toBeGreaterThan(1);
    const [, section = ''] = readme.split('## Missing files');
    for (const { message } of notes) {
      const start = renderMessage(message, 'en').slice(0, 12);
      expect(section).toContain(start);
    }
    expect(section).toContain('Enter');
  });

  it('have no section if there are none', () => {
    const { readme, notes } = bundleWithReadme(complete);
    expect(notes).toEqual([]);
    expect(readme).not.toContain('Missing files');
    expect(readme).toContain('`RUNBOOK.md`');
  });

  it('are not announced if only a fact is open', () => {
    const { readme } = bundleWithReadme(topology().zones(3).stacked(3).externalLoadBalancer());
    expect(readme).toContain('source addresses');
    expect(readme).not.toMatch(/Missing files|files are missing/);
  });

  it('are listed as plain text, whatever the names contain', () => {
    const { readme } = bundleWithReadme(
      topology()
        .stacked(1)
        .loadBalancers(1)
        .vip('')
        .with(({ endpoints }) => {
          const [vip] = endpoints;
          if (vip) vip.name = '<b>*vip*</b> [x](y)';
        }),
    );
    expect(readme).not.toMatch(/<b>|\[x\]\(y\)/);
  });
});
