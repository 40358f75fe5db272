import { expect, it } from 'vitest';
import { templates } from '../../design/model/templates/registry.ts';
import { verbatim } from '../../design/model/message.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { readinessOf } from './readiness.ts';

const design = templates.find(({ id }) => id === 'stacked-3-zones')!.build();
const draft = buildDesignBundle(design, 'en');
const contentOf = (path: string) => draft.files.find((file) => file.path === path)?.content;

it('calls a template a draft: its README begins with the examples, and setup.sh waits', () => {
  expect(readinessOf(draft)).toBe('placeholders');
  expect(/^## .*/m.exec(contentOf('README.md') ?? '')?.[0]).toBe('## This bundle is a draft');
  expect(contentOf('setup.sh')).toContain('- Address of api-vip: 10.0.0.10');
});

it('calls load balancers alone unfinished, and gives them their files but no setup.sh', () => {
  const components = design.components.filter(({ kind }) => kind === 'load-balancer');
  const bundle = buildDesignBundle({ ...design, components, links: [], etcdClusters: [] }, 'en');
  expect(readinessOf(bundle)).toBe('unfinished');
  expect(bundle.hosts.map(({ name }) => name)).toEqual(['lb-1', 'lb-2']);
  expect(bundle.files.map(({ path }) => path)).not.toContain('setup.sh');
});

it('is incomplete if a file is missing, and puts errors first', () => {
  const reasons = [verbatim('why')];
  const bundle = { ...draft, absent: [{ path: 'hosts/lb-1/install.sh', reasons }] };
  expect(readinessOf(bundle)).toBe('incomplete');
  expect(readinessOf({ ...bundle, errors: reasons })).toBe('errors');
});
