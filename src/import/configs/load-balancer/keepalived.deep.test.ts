import { expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { keepalivedReader } from './keepalived.ts';

const readKeepalived = (text: string, file = 'keepalived.conf') =>
  readConfig(keepalivedReader, text, file);

const usual = `! Configuration File for keepalived
global_defs { enable_script_security
    script_user root
    router_id LVS_DEVEL
}
vrrp_script chk_haproxy {
    script "killall -0 haproxy" # every two seconds
    interval 2
    weight -20
    fall 2
}
vrrp_instance VI_1 {
    state MASTER
    interface ens33
    virtual_router_id 60
    priority 110
    advert_int 1
    unicast_src_ip 10.0.0.21
    unicast_peer {
        10.0.0.22
    }
    authentication {
        auth_type PASS
        auth_pass hunter22
    }
    virtual_ipaddress { 10.0.0.100/24 dev ens33 }
    track_script { chk_haproxy }
}
`;

it('reads the members, the address and the check of a VIP', () => {
  const { facts, notes } = readKeepalived(usual);
  expect(facts).toEqual([
    {
      kind: 'virtual-address',
      at: { file: 'keepalived.conf', line: 12 },
      by: 'keepalived',
      machine: { names: [], addresses: ['10.0.0.21'] },
      peers: [{ names: [], addresses: ['10.0.0.22'] }],
      priority: 110,
      interface: 'ens33',
      settings: {
        address: '10.0.0.100',
        prefixLength: 24,
        virtualRouterId: 60,
        unicast: true,
        preempt: true,
        initialState: 'master',
        advertInterval: 1,
        vrrpVersion: 2,
        authentication: true,
        checkInterval: 2,
        checkFall: 2,
        checkWeight: -20,
        checkUser: 'root',
      },
      command: 'killall -0 haproxy',
      software: 'haproxy',
      mustMatch: expect.objectContaining({ weight: [-20] }),
      password: expect.stringMatching(/^[0-9a-f]{64}$/),
    },
  ]);
  expect(JSON.stringify(facts)).not.toContain('hunter22');
  expect(notes).toEqual([]);
});

it('keeps the commands that keepalived runs', () => {
  const commands = (from: string, to: string) =>
    readKeepalived(usual.replace(from, to)).of('virtual-address');
  const script = 'script "killall -0 haproxy"';
  expect(commands(script, 'script "/bin/sh /etc/x.sh 7443"')[0]?.command).toBe(
    '/bin/sh /etc/x.sh 7443',
  );
  expect(commands(script, 'script /etc/x.sh')[0]?.command).toBe('/etc/x.sh');
  const notify = 'notify_backup /a.sh\n    notify /b.sh\n    track_script';
  expect(commands('track_script', notify)[0]?.onBackup).toEqual([
    { line: 27, option: 'notify_backup', command: '/a.sh' },
    { line: 28, option: 'notify', command: '/b.sh INSTANCE VI_1 BACKUP 100' },
  ]);
});

it('finds no check if the script is commented out or undefined', () => {
  for (const track of ['track_script {\n # chk_haproxy\n }', 'track_script { chk_other }']) {
    const { facts } = readKeepalived(usual.replace('track_script { chk_haproxy }', track));
    expect(facts).toMatchObject([{ settings: { check: 'none' } }]);
  }
});

it('reports the ignored part of a password, but never the password', () => {
  const said = (password: string) => readKeepalived(usual.replace('hunter22', password)).notes;
  expect(said('longerthan8')).toEqual([expect.stringMatching(/^24 .*first 8 characters/)]);
  expect(said('ab#cdefg')).toEqual([expect.stringMatching(/^24 .*starts a comment/)]);
  expect(said('"ab#cdefg"')).toEqual([]);
  const wrong = readKeepalived(usual.replace('auth_type PASS', 'auth_type PASS;'));
  expect(wrong.notes).toEqual([
    expect.stringMatching(/^23 .*“auth_type”/),
    expect.stringMatching(/^23 .*“PASS;”/),
  ]);
});

it('reads the masters if keepalived itself balances connections', () => {
  const { of, notes } = readKeepalived(`vrrp_instance a
{
  virtual_ipaddress
  {
    10.0.0.100
    10.0.0.101
  }
  interface eth0
  virtual_router_id 51
}
virtual_server 10.0.0.100 6443 {
  lb_kind DR
  real_server 10.0.0.11 6443 { weight 1 }
  real_server 10.0.0.12 6443 { weight 1 }
}
`);
  expect(of('proxy')[0]?.backends.map(({ machine }) => machine.addresses)).toEqual([
    ['10.0.0.11'],
    ['10.0.0.12'],
  ]);
  // Both facts apply to the host that the file comes from, although nothing names it.
  expect(of('proxy')[0]?.machine).toBe(of('virtual-address')[0]?.machine);
  expect(of('virtual-address')[0]?.alongside).toEqual(['10.0.0.101']);
  expect(notes).toHaveLength(2);
});

it.each([
  ['advert_int {{ interval }}', '{{ interval }}'],
  ['advert_int ${INTERVAL}', '${INTERVAL}'],
  ['advert_int #INTERVAL#', '#INTERVAL#'],
])('reports a template with %s', (line, mark) => {
  expect(() => readKeepalived(usual.replace('priority 110', line))).toThrow(
    `16 This file is an unrendered template, with ${mark} `,
  );
});

it("reads a file written by a script, with the script's variables", () => {
  const script = `#!/bin/bash
VIP=10.0.0.77
cat > /etc/keepalived/keepalived.conf <<EOF
${usual.replace('10.0.0.100/24', '$VIP')}EOF
systemctl restart keepalived
`;
  expect(readKeepalived(script, 'setup.sh').facts).toMatchObject([
    { at: { line: 15 }, settings: { address: '10.0.0.77', prefixLength: 32 } },
  ]);
});
