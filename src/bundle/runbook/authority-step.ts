import { fetchFrom, onHost } from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { ExportContext } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { byHand, commands, say } from '../shell/step.ts';
import { firstMaster, type MakeStep } from './step.ts';

/** Keys and requests stay here, because `kubeadm reset` empties its own folder. */
const folder = '/root/kubernetes-ca';

/** Names here, and the files that kubeadm looks for before it makes its own authorities. */
const authorities = { kubernetes: 'ca', 'front-proxy': 'front-proxy-ca', etcd: 'etcd/ca' } as const;

function authoritiesOf(context: ExportContext) {
  return Object.entries(authorities).filter(
    ([name]) => name !== 'etcd' || clusterEtcd(context).placement === 'stacked',
  );
}

/**
 * Checks the signed authorities, and puts them where kubeadm finds them. `kubeadm reset` deletes them
 * there, and the next `kubeadm init` would make its own, so this runs before each.
 */
export function placeAuthorities(context: ExportContext, first: SiteHost): readonly string[] {
  if (context.index.topology.cluster.companyCa !== true) return [];
  const pairs = authoritiesOf(context).map((pair) => pair.join(':'));
  return [
    onHost(
      first,
      `cd ${folder} && for pair in ${pairs.join(' ')}; do ca=\${pair%%:*}; to=/etc/kubernetes/pki/\${pair##*:}; ` +
        '[ "$(openssl x509 -in $ca.crt -noout -pubkey)" = "$(openssl pkey -in $ca.key -pubout)" ] || { echo "$ca.crt does not belong to $ca.key"; exit 1; }; ' +
        'openssl x509 -in $ca.crt -noout -text | grep -q CA:TRUE || { echo "$ca.crt is no authority"; exit 1; }; ' +
        'mkdir -p ${to%/*} && cp $ca.crt $to.crt && cp $ca.key $to.key || exit; done',
    ),
  ];
}

/**
 * Lets the company sign the authorities of the cluster. kubeadm uses those that it finds, so it can
 * still sign the certificates of nodes and renew its own. New masters get them when they join.
 */
export const authorityStep: MakeStep = (context, written) => {
  const first = firstMaster(context, written);
  if (first === undefined || context.index.topology.cluster.companyCa !== true) return undefined;
  const names = authoritiesOf(context);
  const all = names.map(([name]) => name).join(' ');
  return {
    title: { en: 'Certificate authorities' },
    run: [
      say({
        en: 'These commands make the keys of the cluster’s authorities on the first master, and fetch a request for each. The keys stay there.',
      }),
      commands(
        onHost(
          first,
          `umask 077; mkdir -p ${folder} && cd ${folder} && for ca in ${all}; do [ -e $ca.key ] || openssl genrsa -out $ca.key 3072 || exit; openssl req -new -key $ca.key -subj "/CN=$ca-ca" -out $ca.csr || exit; done`,
        ),
        fetchFrom(
          first,
          names.map(([name]) => `${folder}/${name}.csr`),
          '.',
        ),
      ),
      byHand({
        en: 'Let your company sign them as intermediate authorities (`CA:TRUE`, key usage “certificate signing”). Save each answer here as `NAME.crt`, without the certificates of other authorities: the API trusts every authority in the file.',
      }),
      commands(
        ...names.map(([name]) => `${onHost(first, `cat >${folder}/${name}.crt`)} <${name}.crt`),
        ...placeAuthorities(context, first),
      ),
      say({ en: 'kubeadm uses these authorities instead of making its own.' }),
    ],
    check: [
      say({ en: 'The issuer is your company.' }),
      commands(
        onHost(first, 'openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -issuer -enddate'),
      ),
    ],
    undo: [
      say({ en: 'Run this only before the cluster exists. It deletes the keys.' }),
      commands(onHost(first, `rm -r ${folder} /etc/kubernetes/pki`)),
    ],
  };
};
