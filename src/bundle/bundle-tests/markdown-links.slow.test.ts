import { expect, it } from 'vitest';
import { brokenLinks } from '../../testing/outputs/markdown-links.ts';
import { topology } from '../../testing/topology-builder.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { buildDesignBundle } from '../design-bundle.ts';

const designs = [
  ...templates,
  { id: 'kube-vip', build: () => topology().zones(3).stacked(3).kubeVip('10.0.0.9').build() },
  { id: 'two masters', build: () => topology().stacked(2).build() },
  { id: 'etcd alone', build: () => topology().externalEtcd(3).build() },
];

it.each(designs)('links in the Markdown files of $id lead somewhere', ({ build }) => {
  for (const language of ['en', 'zh'] as const) {
    const { files } = buildDesignBundle(build(), language);
    const contents = new Map(files.map(({ path, content }) => [path, content]));
    expect(brokenLinks(contents)).toEqual([]);
  }
});

it.each(designs)('the Markdown files of $id show no marks of Markdown', ({ build }) => {
  const marks = buildDesignBundle(build(), 'en')
    .files.filter(({ path }) => path.endsWith('.md'))
    // The star of a suggested size and that of its footnote are meant to be seen.
    .map(({ content }) => content.replace(/(?<=GiB)\\\*|^\\\*(?= Suggested )/gm, ''))
    .flatMap((content) => content.replace(/^```.*?^```$/gms, '').match(/.*\\[`*].*/g) ?? []);
  expect(marks).toEqual([]);
});

it('links from the start of the runbook to each emergency', () => {
  const { files } = buildDesignBundle(topology().stacked(3).loadBalancers(2).build(), 'en');
  const runbook = files.find(({ path }) => path === 'RUNBOOK.md')?.content ?? '';
  const start = runbook.split('\n## ')[0] ?? '';
  for (const title of [
    'The API does not respond',
    'etcd has lost quorum',
    'etcd is full',
    'Replace a master',
    'Replace a load balancer',
  ]) {
    expect(start).toContain(`[${title}](#`);
  }
  expect(start.split('\n').length).toBeLessThan(20);
});

it.each(designs)('alerts of $id name a chapter of the runbook', ({ build }) => {
  for (const language of ['en', 'zh'] as const) {
    const { files } = buildDesignBundle(build(), language);
    const content = (name: string): string =>
      files.find(({ path }) => path.endsWith(name))?.content ?? '';
    const alerts = content('quorate-alerts.yaml').split('- alert: ').slice(1);
    const chapters = alerts.map((alert) => /RUNBOOK\.md, “(.*)”/.exec(alert)?.[1]);
    if (build().components.every(({ kind }) => kind !== 'control-plane')) continue;
    expect(chapters.length).toBeGreaterThan(0);
    // A chapter can be a numbered step, such as “Step 9: Backup”.
    const runbook = content('RUNBOOK.md').replaceAll(/^## (?:Step \d+: |步骤 \d+：)/gm, '## ');
    for (const chapter of chapters) expect(runbook).toContain(`\n## ${chapter}\n`);
  }
});

it('finds a link to a missing file, and one to a missing heading', () => {
  const files = new Map([
    ['a.md', '# One\n\n[1](#one) [2](#two) [3](b/c.md#x-y) [4](d.md) [5](b/c.md#x-y-1)'],
    ['b/c.md', '# X: `y`\n\n# X y\n\n[6](../a.md) [7](a.md)'],
  ]);
  expect(brokenLinks(files)).toEqual(['a.md: #two', 'a.md: d.md', 'b/c.md: a.md']);
});
