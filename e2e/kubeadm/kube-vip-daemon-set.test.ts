import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { buildBundle } from '../../src/bundle/bundle.ts';
import { distributionDesign } from '../../src/testing/designs/distribution-designs.ts';
import { describeWith } from '../configs/tools.ts';
import { bankMaster, isBuilt } from './bank-master.ts';

/** Prints the status with which a new API server answers each document. */
const script = `
set -eu
unset http_proxy https_proxy
openssl genrsa -out /run/key 2048 2>/dev/null
echo 'test,admin,1,system:masters' >/run/tokens
"$TOOLS/etcd" --data-dir /run/etcd >/dev/null 2>&1 &
"$TOOLS/kube-apiserver" --etcd-servers http://127.0.0.1:2379 --cert-dir /run/certificates \\
  --advertise-address "$ADDRESS" --token-auth-file /run/tokens --authorization-mode RBAC \\
  --service-account-issuer https://test --service-account-key-file /run/key \\
  --service-account-signing-key-file /run/key --service-cluster-ip-range 10.96.0.0/16 >/run/log 2>&1 &
server=$!
api() {
  path=$1; shift
  curl -ks --max-time 60 -o /dev/null -w '%{http_code} ' -H 'authorization: Bearer test' "$@" "https://127.0.0.1:6443/$path"
}
until api readyz -f >/dev/null && api api/v1/namespaces/kube-system -f >/dev/null; do
  kill -0 "$server" || { tail /run/log >&2; exit 1; }
  sleep 1
done
create() { api "$2?fieldValidation=Strict" -H 'content-type: application/yaml' --data-binary "@$1.yaml"; }
create 0 api/v1/namespaces/kube-system/serviceaccounts
create 1 apis/rbac.authorization.k8s.io/v1/clusterroles
create 2 apis/rbac.authorization.k8s.io/v1/clusterrolebindings
create 3 apis/apps/v1/namespaces/kube-system/daemonsets
sed s/hostNetwork/hostNet/ 3.yaml >wrong.yaml
create wrong apis/apps/v1/namespaces/kube-system/daemonsets
`;

describeWith(['openssl', 'curl', 'namespaces'], 'kube-vip for k3s and RKE2', () => {
  it.skipIf(!isBuilt)('is accepted by kube-apiserver, which refuses a wrong field', async () => {
    const { unpacked, run } = await bankMaster();
    const { files } = buildBundle(distributionDesign({ installer: 'k3s' }), { language: 'en' });
    const documents = files
      .find((file) => file.path.endsWith('kube-vip.yaml'))!
      .content.split('---\n');
    expect(documents).toHaveLength(4);
    for (const [at, text] of documents.entries())
      writeFileSync(path.join(unpacked.folder, `${at}.yaml`), text);
    const { stdout, stderr } = await run(script);
    expect(stdout, `${stderr}`).toBe('201 201 201 201 400 ');
  });
});
