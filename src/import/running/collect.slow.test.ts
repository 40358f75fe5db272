import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { type Topology } from '../../design/model/topology.ts';
import { bankDesign } from '../../testing/designs/bank-design.ts';
import { FolderHosts, type Collected } from '../../testing/hosts/folder-hosts.ts';
import { haproxyFile } from '../../testing/imports/imported.ts';
import { stackedDesign, withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { importConfigs, type GivenConfig } from '../configs/read-configs.ts';
import { compareRunning } from '../open/compare-running.ts';

let hosts: FolderHosts;
beforeEach(() => void (hosts = new FolderHosts()));
afterEach(() => hosts.cleanUp());

const keepalived = '/etc/keepalived/keepalived.conf';
const textOf = ({ files }: Collected, end: string): string =>
  files.find(({ file }) => file.endsWith(end))?.text ?? '';

/** A load balancer that Quorate did not install. */
function writeHandMadeBalancer(number: number, password: string): void {
  const files = {
    '/proc/sys/kernel/hostname': `edge-${number}\n`,
    '/etc/hosts': '127.0.0.1 localhost\n10.0.0.21 cp-a\n10.0.0.22 cp-b\n10.9.9.9 payroll\n',
    '/etc/nginx/nginx.conf': 'events {}\nstream { include streams/*.conf; }\n',
    '/etc/nginx/streams/api.conf':
      'upstream api {\n server cp-a:6443;\n server cp-b:6443;\n}\nserver {\n listen 8443;\n proxy_pass api;\n}\n',
    [keepalived]:
      'vrrp_script up {\n script "/opt/ha/alive"\n}\ninclude /etc/keepalived/*.conf\ninclude parts/*\n',
    '/etc/keepalived/parts/vip': `vrrp_instance api {\n interface eth0\n virtual_router_id 9\n priority 10${number}
 authentication {\n  auth_type PASS\n  auth_pass ${password}\n }
 virtual_ipaddress {\n  10.0.0.10\n }\n track_script {\n  up\n }\n}\n`,
    '/opt/ha/alive': '#!/bin/sh\npgrep nginx\n',
  };
  hosts.addToHost(`10.0.0.1${number}`, files, 'nginx', 'keepalived');
}

const pair = ['root@10.0.0.11', 'ops@10.0.0.12'];

async function importDesign(files: readonly GivenConfig[]) {
  const { design } = (await importConfigs(files)).result;
  const notes = design?.notes.map((note) => renderMessage(note, 'en')).join('\n');
  return { design: design?.topology as Topology, notes };
}

async function compareWithDesign(design: Topology, files: readonly GivenConfig[]) {
  const result = await compareRunning(design, files);
  if (!result.ok) throw new Error(renderMessage(result.message, 'en'));
  const [differences, open] = [result.differences, result.notCompared].map((all) =>
    all.map(({ message }) => renderMessage(message, 'en')),
  );
  const removed = result.diff.elements.filter(
    ({ change, collection }) => change === 'removed' && collection === 'hosts',
  );
  return { differences, open, removed: removed.length };
}

describe('collect.sh', () => {
  it('brings includes, scripts and names, through a jump host and with sudo', async () => {
    writeHandMadeBalancer(1, 'opensesame1');
    writeHandMadeBalancer(2, 'opensesame2');
    const got = hosts.runAndCollect(
      'collect.sh',
      '-p',
      '2222',
      '-J',
      'me@gate',
      'running',
      ...pair,
    );
    expect(got.output).toBe(
      'edge-1: collected, files: 4\nedge-2: collected, files: 4\n' +
        'These scripts can contain secrets. Read them before you share the folder:\n' +
        '  running/edge-1/opt/ha/alive\n  running/edge-2/opt/ha/alive\n',
    );
    expect(hosts.read('logins')).toContain('-p 2222 -J me@gate ops@10.0.0.12');
    expect(JSON.stringify(got.files)).not.toMatch(/opensesa|payroll/);
    const { design, notes } = await importDesign(got.files);
    expect(design.hosts.map(({ name, addresses }) => [name, ...addresses].join(' '))).toEqual([
      'edge-1 10.0.0.11',
      'edge-2 10.0.0.12',
      'cp-a 10.0.0.21',
      'cp-b 10.0.0.22',
    ]);
    expect(design.components[0]).toMatchObject({ software: 'nginx', port: 8443 });
    expect(design.endpoints).toMatchObject([{ address: '10.0.0.10', check: 'load-balancer' }]);
    // keepalived compares only the first eight characters, so the two passwords count as equal.
    expect(notes).not.toMatch(/auth_pass/);
  });

  it.each([
    ['[ALERT] config : parsing [haproxy.cfg:2] : unknown keyword hunter2', ['haproxy-rejects']],
    ['[ALERT] config : Cannot open configuration file/directory : Permission denied', undefined],
    ['timeout: failed to run command', undefined],
    [undefined, undefined],
  ])('stores a fault only if HAProxy itself refuses its config: %s', async (answer, kinds) => {
    const files = {
      '/proc/sys/kernel/hostname': 'edge-1\n',
      '/etc/haproxy/haproxy.cfg': haproxyFile(),
      ...(answer && { '/answers/haproxy': `${answer}\n` }),
    };
    hosts.addToHost('10.0.0.5', files, 'haproxy');
    const got = hosts.runAndCollect('collect.sh', 'running', 'root@10.0.0.5');
    expect(JSON.stringify(got)).not.toContain('hunter2');
    const { design } = await importDesign(got.files);
    expect(design.hosts[0]?.faults?.map(({ kind }) => kind)).toEqual(kinds);
  });

  it('names a node of k3s by its node-name, not by its hostname', async () => {
    hosts.addToHost('10.0.0.11', {
      '/proc/sys/kernel/hostname': 'vm-4711\n',
      '/etc/rancher/k3s/config.yaml': 'cluster-init: true\nnode-name: alpha\nnode-ip: 10.0.0.11\n',
    });
    hosts.addToHost('10.0.0.21', {
      '/proc/sys/kernel/hostname': 'vm-4712\n',
      '/etc/rancher/k3s/config.yaml': 'server: https://10.0.0.11:6443\nnode-name: agent-1\n',
    });
    const got = hosts.runAndCollect('collect.sh', 'running', 'root@10.0.0.11', 'root@10.0.0.21');
    const { design } = await importDesign(got.files);
    expect(design.hosts.map(({ name }) => name)).toEqual(['alpha', 'agent-1']);
  });

  it('keeps different passwords different', async () => {
    writeHandMadeBalancer(1, 'one');
    writeHandMadeBalancer(2, '"two"');
    expect(
      (await importDesign(hosts.runAndCollect('collect.sh', 'running', ...pair).files)).notes,
    ).toMatch(/auth_pass/);
  });

  it('replaces whole values at known keys, and copies no key', () => {
    const secret = 'hunter2hunter2';
    hosts.addToHost('10.0.0.11', {
      '/proc/sys/kernel/hostname': '../one\n',
      '/etc/rancher/k3s/config.yaml': `token: "${secret} x"\nagent-token: |\n  ${secret}\netcd-s3-secret-key: ${secret}
datastore-endpoint: mysql://k3s:a/${secret}@db/k3s\ntoken-file: /etc/token\n`,
      '/etc/rancher/k3s/config.yaml.d/s3.yml': `etcd-s3-secret-key: ${secret}\n`,
      '/etc/kubernetes/manifests/vip.yaml': `    image: kube-vip:1\n    - name: bgp_peers\n      value: a:1:${secret}
    - --oidc-client-secret=${secret}\n    - --enable-bootstrap-token-auth=true\n`,
      '/etc/haproxy/haproxy.cfg': `stats auth a:${secret}\nuser a insecure-password ${secret} groups b
http-check send hdr Authorization "Bearer ${secret}"`,
      [keepalived]: `# auth_pass ${secret}\nscript /a.sh\nscript /c.sh\ninclude /admin.conf\nscript /b.sh\n`,
      '/a.sh': `PASSWORD='${secret} y' run --token ${secret}\nTOKEN=$(cat /t)\n`,
      '/c.sh': `ETCDCTL_USER=root:${secret}\ncurl -s -u a:${secret} x\ndocker run --user 99:99\n`,
      '/b.sh': `echo '-----BEGIN PRIVATE KEY-----${secret}'\n`,
      '/admin.conf': `client-key-data: ${secret}\n`,
    });
    const got = hosts.runAndCollect('collect.sh', 'running', 'root@10.0.0.11');
    expect(JSON.stringify(got.files)).not.toContain('hunter2');
    expect(got.files.filter(({ file }) => !file.startsWith('running/_one/'))).toEqual([]);
    expect(textOf(got, 'config.yaml')).toBe(
      'token: "removed"\nagent-token: "removed"\netcd-s3-secret-key: "removed"\n' +
        'datastore-endpoint: mysql://k3s:removed@db/k3s\ntoken-file: /etc/token\n',
    );
    expect(textOf(got, 's3.yml')).toContain('removed');
    expect(textOf(got, 'vip.yaml')).toContain('token-auth=true');
    expect(textOf(got, 'a.sh')).toBe('PASSWORD=removed run --token removed\nTOKEN=$(cat /t)\n');
    expect(textOf(got, 'c.sh')).toMatch(/root:removed\n.*-u a:removed x\n.* 99:99\n$/);
    expect(textOf(got, 'haproxy.cfg')).toMatch(/removed groups b\n.*"Bearer removed"$/);
    expect(textOf(got, 'collected.txt')).toContain('unread /b.sh\n');
  });

  it.each(['api.corp:6443', '[fd00::1]:6443'])(
    'takes only the server %s of kubelet.conf',
    (server) => {
      hosts.addToHost('10.0.0.11', {
        '/proc/sys/kernel/hostname': 'w1',
        '/etc/hosts': '10.0.0.21 api.corp\n',
        '/etc/kubernetes/kubelet.conf': `    server: "https://a:hunter2@${server}" # hunter2\n    client-key-data: hunter2\n`,
      });
      const got = hosts.runAndCollect('collect.sh', 'running', pair[0]!);
      expect(JSON.stringify(got.files)).not.toContain('hunter2');
      expect(textOf(got, 'kubelet.conf')).toBe(`server: https://${server}\n`);
      expect(textOf(got, 'etc/hosts').includes('api.corp')).toBe(server.startsWith('api'));
    },
  );

  it('copies no notify script, and names one that stops the load balancer', async () => {
    writeHandMadeBalancer(1, 'one');
    hosts.addToHost('10.0.0.11', {
      '/mail.sh': 'ROBOT_PASS=hunter2',
      '/off.sh': 'systemctl stop nginx # hunter2',
    });
    hosts.edit('10.0.0.11', '/etc/keepalived/parts/vip', (text) =>
      text.replace('\n', '\n notify /mail.sh\n notify_backup "/off.sh now"\n'),
    );
    const { files } = hosts.runAndCollect('collect.sh', 'running', pair[0]!);
    expect(JSON.stringify(files)).not.toContain('hunter2');
    expect((await importDesign(files)).design.checks.leftOut).toMatchObject([{ about: '/off.sh' }]);
  });

  it('fails instead of leaving empty files', () => {
    writeHandMadeBalancer(1, 'one');
    hosts.write('bin/awk', '#!/bin/sh\nexit 127\n');
    const got = hosts.runAndCollect('collect.sh', 'running', pair[0]!);
    expect(got).toMatchObject({ status: 1, output: expect.stringMatching(/empty/), files: [{}] });
  });

  it('brings the unit, the datastore and kube-vip of k3s, without secrets', async () => {
    const words = [
      '--token',
      'hunter2',
      '-t',
      'hunter2',
      '--agent-token=a hunter2',
      '--tls-san=10.0.0.10',
    ];
    const manifests = '/var/lib/rancher/k3s/server/manifests';
    const files = {
      '/etc/systemd/system/k3s.service': `[Service]\nExecStart=/usr/local/bin/k3s \\\n    server \\\n${words.map((word) => `\t'${word}' \\\n`).join('')}\n`,
      '/etc/systemd/system/k3s.service.env':
        "OWN=hunter2\nK3S_DATASTORE_ENDPOINT='mysql://a:hunter2@db/k3s'\n",
      [`${manifests}/app.yaml`]: 'pass: hunter2',
      [`${manifests}/vip.yaml`]:
        'kind: DaemonSet\nspec:\n template:\n  spec:\n   containers:\n   - image: kube-vip:v1.0.1\n     env: [{ name: cp_enable, value: "true" }, { name: vip_arp, value: "true" }, { name: address, value: 10.0.0.10 }]\n     args: [manager]\n     securityContext: {capabilities: {add: [NET_ADMIN]}}\n   hostNetwork: true',
    };
    hosts.addToHost(
      '10.0.0.11',
      { ...files, '/proc/sys/kernel/hostname': 'one' },
      'k3s-server',
      'kube-vip',
    );
    hosts.addToHost('10.0.0.12', { ...files, '/proc/sys/kernel/hostname': 'two' }, 'kube-vip');
    const got = hosts.runAndCollect('collect.sh', 'running', ...pair);
    expect(JSON.stringify(got.files)).not.toContain('hunter2');
    const { design } = await importDesign(got.files);
    expect(design).toMatchObject({
      checks: { datastore: 'mysql' },
      cluster: { endpoint: '10.0.0.10' },
      endpoints: [{ kind: 'kube-vip' }],
    });
    expect(design.hosts.map(({ faults }) => faults?.[0]?.about)).toEqual([undefined, 'k3s']);
  });

  it('names a host that it could not read, and leaves other folders alone', async () => {
    writeHandMadeBalancer(1, 'one');
    writeHandMadeBalancer(2, 'one');
    const got = hosts.runAndCollect('collect.sh', 'running', pair[0]!, 'guest@10.0.0.12');
    expect(got).toMatchObject({ status: 1, output: expect.stringMatching(/12: not collected/) });
    const { design } = await importDesign(got.files);
    expect(design.checks.leftOut).toContainEqual(expect.objectContaining({ about: '10.0.0.12' }));
    hosts.write('running/edge-2/mine', 'kept');
    expect(hosts.runAndCollect('collect.sh', 'running', ...pair).status).toBe(2);
    expect(hosts.read('running/edge-2/mine')).toBe('kept');
    expect(hosts.runAndCollect('collect.sh', ...pair).output).toMatch(/^usage/);
  });
});

describe('collect.sh on installed hosts, and the comparison', () => {
  const design = withAddressesByName(
    topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build(),
  );
  const collect = (): Collected => hosts.collect();

  it('see a flag that one master has lost, and static pods that are gone', async () => {
    const bank = bankDesign();
    const changed = hosts.install(bank).controlPlanes.slice(1, 3);
    const [second = '', third = ''] = changed.map((at) => at.address);
    const got = collect();
    expect(await compareWithDesign(bank, got.files)).toEqual({
      differences: [],
      open: [],
      removed: 0,
    });
    expect(JSON.stringify(got.files)).not.toMatch(/hunter2|a2V5|pause/);
    const again = (await importDesign(got.files)).design;
    expect((await compareWithDesign(again, got.files)).differences).toEqual([]);
    const server = '/etc/kubernetes/manifests/kube-apiserver.yaml';
    hosts.edit(second, server, (text) => text.replace(/.*encryption-provider.*\n/, ''));
    hosts.removeFromHost(third, server, 'kube-apiserver');
    hosts.removeFromHost(third, undefined, 'kube-scheduler');
    const { files } = hosts.collect(...changed.map(({ name }) => name));
    expect((await compareWithDesign(bank, files)).differences).toEqual([
      expect.stringMatching(/^kube-apiserver on \S+2: --encryption-provider-config is missing/),
      expect.stringMatching(/^kube-apiserver on \S+3: Not found on the host/),
      expect.stringMatching(/^kube-scheduler on \S+3: It is not running/),
    ]);
  });

  it('see changes of the flags that kubeadm sets on its own', async () => {
    const single = stackedDesign(1, 1);
    const [first = ''] = hosts.install(single).controlPlanes.map((at) => at.address);
    const edit = (pod: string, from: RegExp, to: string): void =>
      hosts.edit(first, `/etc/kubernetes/manifests/${pod}.yaml`, (text) => text.replace(from, to));
    edit('kube-apiserver', /Node,RBAC/, 'AlwaysAllow');
    edit('kube-controller-manager', /.*--controllers.*\n/, '');
    edit('etcd', /\/var\/lib\/etcd/, '/tmp/etcd');
    const { files } = collect();
    expect(await compareRunning(single, files)).toMatchObject({ diff: { elements: [] } });
    expect((await compareWithDesign(single, files)).differences).toEqual([
      expect.stringContaining('--authorization-mode is AlwaysAllow. The design has Node,RBAC.'),
      expect.stringContaining('--controllers is missing'),
      expect.stringContaining('--data-dir is /tmp/etcd'),
    ]);
  });

  it('call a host that was not read “not compared”, never removed', async () => {
    const site = hosts.install(design);
    const [first = '', second = '', third = ''] = site.controlPlanes.map((at) => at.address);
    hosts.removeFromHost(third, '');
    hosts.edit(second, '/etc/kubernetes/manifests/kube-apiserver.yaml', (text) => `"${text}`);
    for (const at of [first, second]) hosts.removeFromHost(at, '/answers/nodes');
    for (const { address = '' } of site.loadBalancers) {
      hosts.edit(address, '/etc/haproxy/haproxy.cfg', (text) => text.replace(/.*master-3.*\n/, ''));
    }
    const { status, files } = collect();
    expect(status).toBe(1);
    expect(await compareWithDesign(design, files)).toEqual({
      differences: ['lb-1', 'lb-2'].map(
        (name) => `haproxy on ${name}: Backend master-3 is missing. The design has port 6443.`,
      ),
      open: expect.arrayContaining([
        'collect.sh got no response to “kubectl get nodes” on master-1.',
        'master-2: No kube-apiserver files were read.',
        `collect.sh could not reach ${third}, so that host’s files are missing.`,
      ]),
      removed: 0,
    });
  });

  it('compare the passwords of VRRP with each other, and judge an edited check', async () => {
    const vip = { authentication: true, vrrpVersion: 2 } as const;
    const guarded = withAddressesByName(
      topology().stacked(1).loadBalancers(2).vip('10.0.0.9', vip).build(),
    );
    const balancers = hosts.install(guarded).loadBalancers.map(({ address = '' }) => address);
    for (const address of balancers) {
      const block = '$&\nauthentication {\nauth_type PASS\nauth_pass same\n}';
      hosts.edit(address, keepalived, (text) => text.replace(/^vrrp_instance.*/m, block));
    }
    expect((await compareWithDesign(guarded, collect().files)).differences).toEqual([]);
    hosts.edit(balancers[1]!, keepalived, (text) => text.replace('pass same', 'pass other'));
    hosts.edit(balancers[0]!, '/etc/keepalived/chk_lb.sh', () => '#!/bin/sh\nexit 0\n');
    expect(
      (await compareWithDesign(guarded, hosts.collect('lb-1', 'lb-2').files)).differences,
    ).toEqual([
      expect.stringMatching(/^keepalived on lb-1: .*[Cc]heck/),
      'keepalived on lb-2: The VRRP password differs from the one on lb-1.',
    ]);
  });

  it('know the proxy on each node, and ask etcd with its own certificates', async () => {
    const proxies = withAddressesByName(
      topology().controlPlanes(2).externalEtcd(1).workers(1).nodeProxy().build(),
    );
    const site = hosts.install(proxies);
    const { files } = collect();
    expect(await compareWithDesign(proxies, files)).toEqual({
      differences: [],
      open: [],
      removed: 0,
    });
    expect((await importDesign(files)).design.hosts).toHaveLength(4);
    const { address } = site.hosts.find(({ etcd }) => etcd)!;
    expect(hosts.read(`hosts/${address}/asked`)).toBe(
      `--endpoints=https://${address}:2379 --cacert=/etc/etcd/pki/ca.crt --cert=/etc/etcd/pki/server.crt --key=/etc/etcd/pki/server.key member list\n`,
    );
  });
});
