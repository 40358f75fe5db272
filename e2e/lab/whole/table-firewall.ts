/** Hosts that drop all traffic between them that the table of connections omits. */
import type { End } from '../../../src/report/connection-ends.ts';
import { networkConnectionsOf } from '../../../src/report/connections.ts';
import type { Purpose } from '../../../src/report/needed-connection.ts';
import type { WholeStage } from './stage.ts';

const rulesFile = '/etc/lab-table.nft';

const nftSet = (ends: readonly Pick<End, 'addresses'>[]): string =>
  `{ ${ends.flatMap(({ addresses }) => addresses).join(', ')} }`;

/** The set `dropped` records each new connection that the rules drop. */
function tableRules({ design: { index, site } }: WholeStage, omitted?: Purpose): string {
  const hasAddress = (ends: readonly End[]) => ends.some(({ addresses }) => addresses.length > 0);
  const accepted = networkConnectionsOf(index, true)
    .filter(({ purpose, from, to }) => purpose !== omitted && hasAddress(from) && hasAddress(to))
    .map(({ from, to, port, protocol = 'tcp' }) => {
      const kind = port === undefined ? 'ip protocol vrrp' : `${protocol} dport ${port}`;
      return `ip saddr ${nftSet(from)} ip daddr ${nftSet(to)} ${kind} accept`;
    });
  const fromHosts = `ip saddr ${nftSet(site.hosts)}`;
  const record = 'add @dropped { ip saddr . ip daddr . th dport }';
  return `table ip lab_table
delete table ip lab_table
table ip lab_table {
  set dropped { typeof ip saddr . ip daddr . th dport; flags dynamic; }
  chain incoming {
    type filter hook prerouting priority -150;
    iifname != "e*" accept
    ct state established,related accept
    ${accepted.join('\n    ')}
    ${fromHosts} tcp flags & (syn | ack) == syn ${record}
    ${fromHosts} meta l4proto udp ${record}
    ${fromHosts} drop
  }
}
`;
}

const unit = `[Service]
Type=oneshot
ExecStart=/usr/sbin/nft -f ${rulesFile}
[Install]
WantedBy=multi-user.target`;

/**
 * Loads the rules on every host, now and at each boot.
 * @param omitted a row of the table that the rules leave out
 */
export async function startTableFirewall(stage: WholeStage, omitted?: Purpose): Promise<void> {
  const start = `cat >${rulesFile}; echo '${unit}' >/etc/systemd/system/lab-table.service
    systemctl -q enable lab-table; nft -f ${rulesFile}`;
  const rules = tableRules(stage, omitted);
  await Promise.all(stage.design.site.hosts.map(({ name }) => stage.hosts.sh(name, start, rules)));
}

/** The connections that hosts have dropped since their boot, each as `SOURCE . TARGET . PORT`. */
export async function droppedConnections({ design, hosts }: WholeStage): Promise<string[]> {
  const lists = await Promise.all(
    design.site.hosts.map(({ name }) => hosts.sh(name, 'nft list set ip lab_table dropped')),
  );
  return lists.join().match(/\d[\d.]+ \. [\d.]+ \. \d+/g) ?? [];
}
