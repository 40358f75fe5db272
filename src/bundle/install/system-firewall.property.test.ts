import fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { networkConnectionsOf } from '../../report/connections.ts';
import { buildBundle } from '../bundle.ts';

it('opens every port of the firewall table on its host, and turns no protection off', () => {
  const plugins = fc.constantFrom('', 'flannel', 'cilium', 'calico');
  fc.assert(
    fc.property(fc.constantFrom(...templates), plugins, (template, podNetwork) => {
      const design = template.build();
      design.cluster.podNetwork = podNetwork;
      const { files } = buildBundle(design, { language: 'en' });
      const index = indexTopology(design);
      const needed = networkConnectionsOf(index).flatMap(({ to, port, protocol = 'tcp' }) => {
        const rules =
          port === undefined
            ? ['--add-protocol=112']
            : [`--add-port=${port}/${protocol}`, `port ${port} proto ${protocol}`];
        return to
          .filter(({ id }) => index.hosts.has(id))
          .flatMap(({ name }) => rules.map((rule) => ({ name, rule })));
      });
      fc.pre(needed.length > 0);
      const scriptOf = (name: string): string =>
        files.find(({ path }) => path === `hosts/${name}/install.sh`)?.content ?? '';
      expect(needed.filter(({ name, rule }) => !scriptOf(name).includes(rule))).toEqual([]);
      const unwanted = /"note: |setenforce|ufw disable|(?:stop|disable) firewalld/;
      expect(files.filter(({ content }) => unwanted.test(content)).map(({ path }) => path)).toEqual(
        [],
      );
    }),
    { numRuns: 25 },
  );
});
