/** Real keepalived and nftables on two load balancers that also share VIPs of the operator's. */
import { expect, it } from 'vitest';
import { buildBundle } from '../../src/bundle/bundle.ts';
import { fileAt } from '../../src/bundle/files.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { describeWith, inNetns } from './tools.ts';

const families = {
  IPv4: { at: (net: number, host: number) => `10.0.${net}.${host}`, prefix: '24' },
  IPv6: { at: (net: number, host: number) => `fd00:${net + 1}::${host}`, prefix: '64 nodad' },
};
type Family = keyof typeof families;

/**
 * The hosts 1 and 2 are the load balancers, and 3 is a stranger. Each has eth0 in the network of the
 * design, and eth1 in another one. `holders ADDRESS` prints the hosts that have it.
 */
const hosts = `
set -eu
mkdir -p /run/netns
cd /run
for net in 0 1; do ip link add "br$net" type bridge mcast_snooping 0; ip link set "br$net" up; done
on() { n=$1; shift; ip netns exec "h$n" "$@"; }
for n in 1 2 3; do
  ip netns add "h$n"
  on "$n" ip link set lo up
  on "$n" sh -c 'echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad'
  for net in 0 1; do
    ip link add "p$net$n" type veth peer name "eth$net" netns "h$n"
    ip link set "p$net$n" master "br$net" up
    on "$n" ip address add $(printenv "ADDRESS_$net$n") dev "eth$net"
    on "$n" ip link set "eth$net" up
  done
done
holders() { echo $(for n in 1 2 3; do [ -z "$(on "$n" ip -o address show to "$1")" ] || echo "$n"; done); }
wait_for() { tries=1200; until "$@"; do tries=$((tries - 1)); [ "$tries" -gt 0 ] || { cat ./*.log; exit 9; }; sleep 0.1; done; }
holds() { holders "$2" | grep -q "$1"; }
start() { printenv "$2" >"$1.conf"; on "$1" keepalived -n -l -P -f "/run/$1.conf" -p "/run/$1.pid" -r "/run/$1.vrrp" >>"$1.log" 2>&1 & }
reload() { printenv "$2" >"$1.conf"; : >"$1.log"; kill -HUP "$(cat "$1.pid")"; wait_for grep -aq 'Reloading' "$1.log"; }
# A standby that receives nothing takes the VIP after less than 4 s.
settle() { sleep 6; }
# takeovers HOST: also counts those that have ended since.
takeovers() { grep -c 'Entering MASTER' "$1.log" || :; }
`;

function pairOf(family: Family, unicast: boolean) {
  const { at, prefix } = families[family];
  const vip = at(0, 100);
  const design = topology()
    .loadBalancers(2)
    .stacked(1)
    .vip(vip, { unicast, check: 'none', virtualRouterId: 51 })
    .with(({ hosts: all }) => {
      for (const [index, host] of all.entries()) host.addresses = [at(0, index + 1)];
      all[2]!.addresses = [at(0, 9)];
    })
    .build();
  const { files } = buildBundle(design, { language: 'en' });
  const fileOn = (n: number, path: string) => fileAt(`hosts/lb-${n}${path}`, files)?.content ?? '';
  const addresses = [0, 1].flatMap((net) =>
    [1, 2, 3].map((n) => [`ADDRESS_${net}${n}`, `${at(net, n)}/${prefix}`]),
  );
  return {
    at,
    vip,
    conf: (n: number) => fileOn(n, '/etc/keepalived/keepalived.conf'),
    rules: (n: number) => fileOn(n, '/etc/nftables.d/k8s-ha-lb.nft'),
    /** An instance on the host `n` that shares the address `last` of `net` with the host `peer`. */
    instance: (n: number, peer: number, net: number, id: number, last: number, more = '') =>
      `vrrp_instance own_${net}_${id} {
        interface eth${net}\n virtual_router_id ${id}\n priority ${n === 3 ? 250 : 120 - n}\n ${more}
        ${unicast ? `unicast_src_ip ${at(net, n)}\n unicast_peer {\n ${at(net, peer)}\n }` : ''}
        virtual_ipaddress {\n ${at(net, last)}\n }\n}\n`,
    play: async (script: string, env: Record<string, string>): Promise<string[]> => {
      const { stdout, stderr, status } = await inNetns(hosts + script, {
        env: { ...Object.fromEntries(addresses), ...env },
      });
      if (status !== 0) throw new Error(`${status}: ${stdout}${stderr}`);
      return stdout.trim().split('\n');
    },
  };
}

/** The file as version 0.14.0 wrote it. */
const withGlobalVersion = (conf: string): string =>
  conf.replace(/^ +version 3\n/m, '').replace('global_defs {\n', '$& vrrp_version 3\n');

const networks = [
  ['IPv4', 'unicast'],
  ['IPv4', 'multicast'],
  ['IPv6', 'unicast'],
  ['IPv6', 'multicast'],
] as const;

describeWith(['namespaces', 'keepalived', 'nft'], 'the VRRP settings', () => {
  it.concurrent.each(networks)('leave one holder to other groups: %s %s', async (family, mode) => {
    const { at, vip, conf, rules, instance, play } = pairOf(family, mode === 'unicast');
    // One group has the API's ID on another interface. The other has a peer outside the design.
    const [sameId, outside] = [at(1, 80), at(0, 81)];
    const seen = await play(
      `start 1 FIRST; start 3 THIRD; wait_for holds 1 ${vip}; wait_for holds 1 ${sameId}; wait_for holds 3 ${outside}
      start 2 SECOND; wait_for grep -q BACKUP 2.log
      for n in 1 2; do printenv "RULES_$n" | on "$n" nft -f -; done
      settle; holders ${vip}; holders ${sameId}; holders ${outside}; takeovers 2`,
      {
        FIRST: conf(1) + instance(1, 2, 1, 51, 80) + instance(1, 3, 0, 81, 81),
        // The second host still has the operator's file, without any of Quorate's settings.
        SECOND: instance(2, 1, 1, 51, 80),
        THIRD: instance(3, 1, 0, 81, 81),
        RULES_1: rules(1),
        RULES_2: rules(2),
      },
    );
    expect(seen).toEqual(['1', '1', '3', '0']);
  });

  // Multicast over IPv6 comes from link-local addresses, which the design does not have.
  it.concurrent.each(networks.slice(0, 3))(
    'keep a stranger from taking the VIP: %s %s',
    async (family, mode) => {
      const { vip, conf, rules, instance, play } = pairOf(family, mode === 'unicast');
      const seen = await play(
        `printenv RULES | on 1 nft -f -
        start 1 FIRST; start 3 THIRD; wait_for holds 1 ${vip}; wait_for holds 3 ${vip}
        settle; holders ${vip}
        on 1 nft flush ruleset; is_taken() { ! holds 1 ${vip}; }; wait_for is_taken; holders ${vip}`,
        {
          // Without keepalived's own check of the sender, only the rules protect the VIP.
          FIRST: conf(1).replace('vrrp_check_unicast_src', ''),
          THIRD: instance(3, 1, 0, 51, 100, 'version 3'),
          RULES: rules(1),
        },
      );
      expect(seen).toEqual(['1 3', '3']);
    },
  );

  it.concurrent.each(networks.flatMap((each) => [1, 2].map((n) => [...each, n] as const)))(
    'keep one holder while the version moves into the instance: %s %s, lb-%i first',
    async (family, mode, first) => {
      const { vip, conf, play } = pairOf(family, mode === 'unicast');
      expect(withGlobalVersion(conf(1))).not.toMatch(/^ +version/m);
      const seen = await play(
        `start 1 OLD_1; wait_for holds 1 ${vip}; start 2 OLD_2; wait_for grep -q BACKUP 2.log
        for n in ${first} ${3 - first}; do reload "$n" "NEW_$n"; settle; holders ${vip}; takeovers 2; done`,
        {
          OLD_1: withGlobalVersion(conf(1)),
          OLD_2: withGlobalVersion(conf(2)),
          NEW_1: conf(1),
          NEW_2: conf(2),
        },
      );
      expect(seen).toEqual(['1', '0', '1', '0']);
    },
  );
});
