import { describe, expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { checkDesign } from '../../../verdict/diagnostics/run.ts';
import { buildBundle } from '../../../bundle/bundle.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { NodeProxy, Topology } from '../../../design/model/topology.ts';
import { importConfigs } from '../read-configs.ts';

async function designOf(files: Readonly<Record<string, string>>) {
  const { result } = await importConfigs(
    Object.entries(files).map(([file, text]) => ({ file, text })),
  );
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  const { topology: design, notes } = result.design;
  const byId = new Map(design.components.map((each) => [each.id, each]));
  return {
    design,
    endpoints: design.endpoints,
    roles: design.components.map(({ kind, name }) => `${kind} ${name}`),
    backends: design.links.flatMap(({ from, to }) =>
      from === design.endpoints[0]?.id ? [byId.get(to)?.name] : [],
    ),
    rules: checkDesign(indexTopology(design)).diagnostics.map(({ rule }) => rule),
    notes: notes.map((note) => renderMessage(note, 'en')),
  };
}

const nginx = `events { worker_connections 1024; }
stream {
    upstream masters {
        server 10.5.0.21:6443;
        server 10.5.0.22:6443;
        server 10.5.0.23:6443;
    }
    server {
        listen 127.0.0.1:6443;
        proxy_pass masters;
        proxy_connect_timeout 1s;
        proxy_timeout 3s;
    }
}
`;

const inventory = `[kube_control_plane]
m1 ansible_host=10.0.0.11
m2 ansible_host=10.0.0.12
[etcd]
m1
[kube_node]
w1 ansible_host=10.0.0.21
[all:vars]
kube_network_plugin=calico
`;

describe('a proxy on each node', () => {
  it('is read from the config of one node, with its timeouts', async () => {
    const { endpoints, roles, backends, rules } = await designOf({ 'w1/nginx.conf': nginx });
    expect(endpoints).toMatchObject([
      { kind: 'node-proxy', software: 'nginx', port: 6443, connectTimeout: 1, idleTimeout: 3 },
    ]);
    expect(roles).toContain('worker worker-1');
    expect(backends).toHaveLength(3);
    expect(rules).toContain('lb/timeout-short');
    expect(rules).not.toContain('lb/none');
  });

  it('is the default of kubespray', async () => {
    const { endpoints, roles, backends } = await designOf({ 'hosts.ini': inventory });
    expect(endpoints).toMatchObject([{ kind: 'node-proxy', software: 'nginx' }]);
    expect(roles).toContain('worker w1');
    expect(backends).toEqual(['m1', 'm2']);
  });

  it.each([
    ['a load balancer', 'loadbalancer_apiserver={"address": "10.0.0.40", "port": 8443}'],
    ['another endpoint', 'kube_apiserver_endpoint=https://10.0.0.40:8443'],
    ['neither', 'loadbalancer_apiserver_localhost=false'],
  ])('is not there if kubespray gets %s', async (_, line) => {
    const { endpoints } = await designOf({ 'hosts.ini': `${inventory}${line}\n` });
    expect(endpoints.map(({ kind }) => kind)).not.toContain('node-proxy');
  });

  it('can be a HAProxy in kubespray, which waits too long', async () => {
    const { endpoints, rules } = await designOf({
      'hosts.ini': `${inventory}loadbalancer_apiserver_type=haproxy\n`,
    });
    expect(endpoints).toMatchObject([{ software: 'haproxy', connectTimeout: 30 }]);
    expect(rules).toContain('lb/node-proxy-slow');
  });

  it.each<Partial<NodeProxy>>([
    { software: 'haproxy', checkInterval: 5, checkFall: 2, connectTimeout: 1.5 },
    { software: 'haproxy', healthCheck: 'none', idleTimeout: 600 },
    { software: 'nginx', connectTimeout: 3 },
  ])('is the same after export and import: %o', async (settings) => {
    const drawn = topology().stacked(3).workers(2).nodeProxy(settings).build();
    const { files } = buildBundle(drawn, { language: 'en' });
    const given = files.filter(({ path }) =>
      /^hosts\/.*\/(?:haproxy\.cfg|nginx\.conf|init\.yaml|quorate-hosts(?:-joined)?)$/.test(path),
    );
    const { design, roles, notes } = await designOf(
      Object.fromEntries(given.map(({ path, content }) => [path, content])),
    );
    expect(design.endpoints).toMatchObject([{ kind: 'node-proxy', port: 6443, ...settings }]);
    expect(design.cluster.endpoint).toBe(drawn.cluster.endpoint);
    expect(roles.filter((role) => role.startsWith('worker'))).toEqual([
      'worker worker-1',
      'worker worker-2',
    ]);
    expect(countEndpointLinks(design)).toBe(3);
    expect(notes.join('\n')).not.toContain(drawn.cluster.endpoint);
  });
});

function countEndpointLinks({ endpoints, links }: Topology): number {
  return links.filter(({ from }) => from === endpoints[0]?.id).length;
}
