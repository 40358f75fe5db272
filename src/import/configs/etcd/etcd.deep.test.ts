import { describe, expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { etcdReader } from './etcd.ts';

const three = [
  { names: ['e1'], addresses: ['10.0.0.21'] },
  { names: ['e2'], addresses: ['10.0.0.22'] },
  { names: ['e3'], addresses: ['fd00::23'] },
];
const list = 'e1=https://10.0.0.21:2380,e2=https://10.0.0.22:2380,e3=https://[fd00::23]:2380/';

describe('etcd', () => {
  it('keeps the experimental flags of a service, which kubeadm does not rename', () => {
    const line = `etcd --name e1 --initial-cluster ${list} --experimental-initial-corrupt-check=true`;
    const optionsIn = (text: string) =>
      readConfig(etcdReader, text).of('etcd')[0]?.settings?.options;
    expect(optionsIn(`[Service]\nExecStart=/usr/local/bin/${line}\n`)).toEqual([
      { name: 'experimental-initial-corrupt-check', value: 'true' },
    ]);
    expect(optionsIn(`${line}\n`)).toBeUndefined();
  });

  it('reads an environment file, but no token', () => {
    const { facts, of, notes } = readConfig(
      etcdReader,
      `# [member]
ETCD_NAME=e1
ETCD_LISTEN_CLIENT_URLS="https://10.0.0.21:2379,https://127.0.0.1:2379"
ETCD_INITIAL_CLUSTER="${list}"
ETCD_INITIAL_CLUSTER_TOKEN="a-token-of-ours"
#ETCD_HEARTBEAT_INTERVAL=900
ETCD_HEARTBEAT_INTERVAL=200
ETCD_ELECTION_TIMEOUT="2000"
ETCD_QUOTA_BACKEND_BYTES=4294967296
ETCD_AUTO_COMPACTION_RETENTION=8
ETCD_SNAPSHOT_COUNT=10000
`,
    );
    expect(of('etcd')).toEqual([
      {
        kind: 'etcd',
        at: { file: 'file', line: 4 },
        hasAllOptions: true,
        members: three,
        settings: {
          heartbeatInterval: 200,
          electionTimeout: 2000,
          quotaBackendBytes: 4294967296,
          options: [{ name: 'auto-compaction-retention', value: '8' }],
        },
      },
    ]);
    expect(notes).toEqual([]);
    expect(JSON.stringify(facts)).not.toContain('token');
  });

  it('identifies the host by the path of the file', () => {
    const text = `ETCD_NAME=e2\nETCD_INITIAL_CLUSTER=${list}\n`;
    expect(
      readConfig(etcdReader, text, 'hosts/db-2/etc/etcd/etcd.env').of('machine'),
    ).toMatchObject([{ machine: { names: ['db-2'], addresses: ['10.0.0.22'] }, roles: ['etcd'] }]);
  });

  it.each([
    [
      'a unit',
      `[Service]
ExecStart=/usr/local/bin/etcd --name e1 \\
  --initial-cluster ${list} \\
  --peer-client-cert-auth \\
  --election-timeout=5000
Restart=always
`,
    ],
    [
      'a script with variables',
      `E1=https://10.0.0.21:2380
docker run -d --name etcd --volume=/data:/data quay.io/coreos/etcd:latest \\
  /usr/local/bin/etcd --name e1 \\
  --initial-cluster "e1=$E1,e2=https://10.0.0.22:2380,e3=https://[fd00::23]:2380" --election-timeout 5000
etcdctl --endpoints=https://10.0.0.99:2379 --cert-file=x member list
`,
    ],
    [
      'a pod',
      `apiVersion: v1
kind: Pod
spec:
  containers:
    - name: etcd
      command:
        - etcd
        - --name=e1
        - --initial-cluster=${list}
        - --election-timeout=5000
`,
    ],
    [
      'a list in JSON',
      `services:
  etcd:
    command: ["etcd", "--name", "e1", "--initial-cluster", "${list}", "--election-timeout=5000"]
`,
    ],
    [
      'a command in one text',
      `services:
  etcd:
    command: ["sh", "-c", "etcd --name=e1 \\
      --initial-cluster=${list} \\
      --election-timeout=5000"]
`,
    ],
    [
      'variables of Compose',
      `services:
  etcd:
    environment:
      ETCD_NAME: e1
      ETCD_INITIAL_CLUSTER: ${list}
      ETCD_ELECTION_TIMEOUT: 5000
`,
    ],
    [
      'a config file',
      `name: 'e1'
election-timeout: 5000
initial-cluster: '${list}'
client-transport-security:
  cert-file: /etc/etcd/server.crt
  client-cert-auth: true
`,
    ],
  ])('reads %s', (_, text) => {
    const { of } = readConfig(etcdReader, text);
    expect(of('etcd')).toMatchObject([{ members: three, settings: { electionTimeout: 5000 } }]);
    expect(of('etcd')[0]?.settings).not.toHaveProperty('options');
  });

  it('reads the running members, including learners', () => {
    const { of } = readConfig(
      etcdReader,
      `{"header":{"cluster_id":17237436991929493444},"members":[
{"ID":10501334649042878790,"name":"e1","peerURLs":["https://10.0.0.21:2380"],"clientURLs":["https://10.0.0.21:2379"]},
{"ID":9372538179322589801,"peerURLs":["https://10.0.0.22:2380"],"isLearner":true}]}`,
    );
    expect(of('etcd')).toMatchObject([
      {
        members: [
          { names: ['e1'], addresses: ['10.0.0.21'] },
          { names: [], addresses: ['10.0.0.22'], learner: true },
        ],
      },
    ]);
  });

  it('keeps settings that make the cluster insecure or are obsolete', () => {
    const { of } = readConfig(
      etcdReader,
      `etcd --name e1 --listen-client-urls http://10.0.0.21:2379,http://127.0.0.1:2379 \\
  --advertise-client-urls http://10.0.0.21:2379,http://127.0.0.1:2379 \\
  --peer-cert-file /p.crt --enable-v2=true
`,
    );
    expect(of('etcd')[0]).toMatchObject({
      members: [{ names: ['e1'], addresses: ['10.0.0.21'] }],
      settings: {
        options: [
          { name: 'enable-v2', value: 'true' },
          { name: 'listen-client-urls', value: 'http://0.0.0.0:2379' },
          { name: 'peer-client-cert-auth', value: 'false' },
          { name: 'advertise-client-urls', value: 'http://127.0.0.1:2379' },
        ],
      },
    });
  });

  it('keeps a peer URL that no other member can reach', () => {
    const kept = {
      options: [{ name: 'initial-advertise-peer-urls', value: 'http://127.0.0.1:2380' }],
    };
    for (const text of [
      'ETCD_NAME=m1\nETCD_INITIAL_ADVERTISE_PEER_URLS=http://127.0.0.1:2380\nETCD_ADVERTISE_CLIENT_URLS=https://10.0.0.11:2379\n',
      '{"members":[{"name":"m1","peerURLs":["http://127.0.0.1:2380"],"clientURLs":["https://10.0.0.11:2379"]}]}',
    ]) {
      expect(readConfig(etcdReader, text).of('etcd')).toMatchObject([{ settings: kept }]);
    }
  });

  it('reports useless and obsolete flags', () => {
    const { notes } = readConfig(
      etcdReader,
      `etcd --name e1 --initial-cluster ${list} \\
  --ca-file /ca.crt --cert-file /s.crt --client-cert-auth --auto-tls \\
  --listen-peer-urls http://0.0.0.0:2380 \\
  --peer-auto-tls
`,
    );
    expect(notes).toEqual([
      expect.stringMatching(/^2 auto-tls has no effect/),
      expect.stringMatching(/^2 etcd no longer supports ca-file.*trusted-ca-file/),
      expect.stringMatching(/^4 peer-auto-tls has no effect/),
    ]);
  });

  it('reports members that cannot start, and several on one host', () => {
    const lost = readConfig(etcdReader, `ETCD_NAME=other\nETCD_INITIAL_CLUSTER=${list}\n`);
    expect(lost.notes).toEqual([expect.stringMatching(/^2 .*“other”, so etcd does not start/)]);
    const service = (name: string): string =>
      `  ${name}:\n    command: etcd --name ${name} --initial-cluster e1=http://e1:2380,e2=http://e2:2380\n`;
    const compose = readConfig(etcdReader, `services:\n${service('e1')}${service('e2')}`);
    expect(compose.of('etcd')).toHaveLength(2);
    expect(compose.notes).toEqual([expect.stringMatching(/^3 2 etcd members .* one host/)]);
  });

  it("treats kubeadm's static pod as a member on a master", () => {
    const pod = `apiVersion: v1
kind: Pod
metadata:
  labels:
    component: etcd
    tier: control-plane
spec:
  containers:
  - command:
    - etcd
    - --name=cp1
    - --initial-cluster=cp1=https://10.0.0.11:2380
    image: registry.k8s.io/etcd:3.5.16-0
`;
    expect(readConfig(etcdReader, pod).of('etcd')).toMatchObject([
      { placement: 'stacked', settings: { version: '3.5.16' } },
    ]);
  });

  it('creates no member for a placeholder', () => {
    const { of, notes } = readConfig(
      etcdReader,
      'etcd --name {{ name }} --initial-cluster a=https://{{ ip }}:2380,#B#=https://#IP#:2380\n',
    );
    expect(of('etcd')[0]?.members).toEqual([{ names: ['a'], addresses: [] }]);
    expect(notes).toEqual([
      expect.stringMatching(/^1 This file is an unrendered template, with {{ name }}/),
    ]);
    const template = "name: '#NAME#'\ninitial-cluster: '#NAME#=https://#IP#:2380'\n";
    expect(() => readConfig(etcdReader, template)).toThrow(
      /^1 This file is an unrendered template, with #NAME#/,
    );
  });

  it('says where to find the settings of a unit without any', () => {
    const unit = '[Service]\nEnvironmentFile=/etc/etcd/etcd.env\nExecStart=/usr/bin/etcd\n';
    expect(() => readConfig(etcdReader, unit)).toThrow(/\/etc\/etcd\/etcd.env/);
  });

  it('ignores other texts that mention etcd', () => {
    for (const text of [
      'etcdctl snapshot restore x --name e1 --initial-cluster e1=https://10.0.0.21:2380\n',
      '# Setup\n```sh\netcd --name e1 --initial-cluster e1=https://10.0.0.21:2380\n```\n',
      'etcd_deployment_type: host\n',
    ]) {
      expect(etcdReader.canRead(text, 'x')).toBe(false);
    }
  });
});
