import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { networkConnectionsOf } from '../../report/connections.ts';
import { buildBundle } from '../bundle.ts';
import { installFunctions } from './install-functions.ts';

/** The commands that a dry run of an install.sh prints for firewalld, and then for ufw. */
function firewallCommands(script: string): string {
  const calls = script.match(/^(?:open_ports|allow_vrrp)\b.*/gm) ?? [];
  const input = [
    installFunctions.replaceAll('firewall-cmd', 'firewall_cmd'),
    'dry_run=yes; ip() { echo 2: eth0; }; ufw() { echo Status: active; }',
    ...['echo public', 'false'].flatMap((answer) => [`firewall_cmd() { ${answer}; }`, ...calls]),
  ].join('\n');
  return execFileSync('sh', { input, encoding: 'utf8' });
}

it('opens every port of the firewall table on its host, and turns no protection off', async () => {
  const plugins = fc.constantFrom('', 'flannel', 'cilium', 'calico');
  await fc.assert(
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
      const opened = new Map(
        design.hosts.map(({ name }) => [name, firewallCommands(scriptOf(name))]),
      );
      expect(needed.filter(({ name, rule }) => !opened.get(name)?.includes(rule))).toEqual([]);
      const unwanted = /"note: |setenforce|ufw disable|(?:stop|disable) firewalld/;
      expect(files.filter(({ content }) => unwanted.test(content)).map(({ path }) => path)).toEqual(
        [],
      );
    }),
    { numRuns: 25 },
  );
});
