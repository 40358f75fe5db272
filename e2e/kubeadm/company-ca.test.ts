import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { ExportContext } from '../../src/bundle/exporter.ts';
import { printKubeconfigCommand } from '../../src/bundle/kubernetes/company-ca.ts';
import { companyCaStep } from '../../src/bundle/runbook/authority-step.ts';
import { indexTopology } from '../../src/design/graph/topology-index.ts';
import { buildSite } from '../../src/design/site/site.ts';
import { describeWith } from '../configs/tools.ts';
import { isBuilt, bankMaster } from './bank-master.ts';

/** A company with a root and an issuing authority, which signs the requests. */
const signing = `
printf 'basicConstraints=critical,CA:TRUE\\nkeyUsage=critical,keyCertSign,digitalSignature\\n' >ca.ext
sign() { openssl x509 -req -in $1.csr -CA $2.crt -CAkey $2.key -set_serial 2 -extfile ca.ext -out $1.crt 2>/dev/null; }
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=root -addext keyUsage=critical,keyCertSign -keyout root.key -out root.crt 2>/dev/null
openssl req -newkey rsa:2048 -nodes -subj /CN=issuing -keyout issuing.key -out issuing.csr 2>/dev/null
sign issuing root
for name in kubernetes front-proxy etcd; do sign $name issuing; done
`;

/** kubeadm writes the manifests of the first master, and their programs run directly. */
const cluster = `
/etc/kubernetes/kubeadm/encryption.sh encrypt
for phase in 'certs all' 'kubeconfig admin' 'control-plane all' 'etcd local'; do
  "$TOOLS/kubeadm" init phase $phase --config /etc/kubernetes/kubeadm/init.yaml >/dev/null
done
for program in etcd kube-apiserver; do
  sed -n 's/^    - \\(--.*\\)/\\1/p' /etc/kubernetes/manifests/$program.yaml |
    xargs -d '\\n' "$TOOLS/$program" >/run/$program.log 2>&1 &
done
url=https://$ADDRESS:6443/readyz
timeout 240 sh -c "until curl -fks -o /dev/null $url; do sleep 1; done"
ask() {
  python3 -c 'import ssl, sys, urllib.request as r; print(r.urlopen(sys.argv[1], context=ssl.create_default_context(cafile=sys.argv[2])).read().decode())' $url $1 2>/dev/null || echo refused
  ${process.execPath} -e 'require("https").get(process.argv[1], { ca: require("fs").readFileSync(process.argv[2]) }, (answer) => answer.on("data", (data) => console.log(String(data))))' $url $1 2>/dev/null || echo refused
}
`;

describeWith(['namespaces', 'openssl', 'curl', 'python3'], 'the company’s CA', () => {
  it.skipIf(!isBuilt)('lets clients in Python and Node.js reach the API', async () => {
    const { design, unpacked, run } = await bankMaster();
    const index = indexTopology(design);
    const context = { index, site: buildSite(index) } as ExportContext;
    const step = companyCaStep(context, unpacked.bundle.files);
    const [request, place, check] = [...(step?.run ?? []), ...(step?.check ?? [])].flatMap((item) =>
      'commands' in item ? `{ ${item.commands.join('\n')}; }` : [],
    );
    writeFileSync(path.join(unpacked.folder, 'on'), '#!/bin/sh\nshift\nexec sh -c "$*"\n');
    const { stdout, stderr } = await run(
      `unset http_proxy https_proxy
${request} 2>/dev/null
${signing}
cp issuing.crt company-chain.crt; ${place} 2>/dev/null | tail -n 1
cat root.crt >>company-chain.crt; cp kubernetes.crt alone.crt
cat company-chain.crt >>kubernetes.crt; ${place}
${check} >/dev/null 2>&1 || echo 'not done'
cp alone.crt kubernetes.crt; ${place} >/dev/null && ${check} >/dev/null && echo done
${cluster}
echo "the authority alone: $(ask /etc/kubernetes/pki/ca.crt | xargs)"
echo "pods: $(ask $(sed -n 's/.*--root-ca-file=//p' /etc/kubernetes/manifests/kube-controller-manager.yaml) | xargs)"
{ ${printKubeconfigCommand(context)}; } | sed -n 's/.*certificate-authority-data: //p' | base64 -d >from-kubeconfig.crt
echo "kubeconfig: $(ask from-kubeconfig.crt | xargs)"
grep -c 'BEGIN CERT' $(sed -n 's/.*--client-ca-file=//p' /etc/kubernetes/manifests/kube-apiserver.yaml)
`,
    );
    expect(stdout.trim().split('\n'), `${stderr}`).toEqual([
      'company-chain.crt does not lead from kubernetes.crt to a root',
      'kubernetes.crt must have exactly one certificate, in PEM format',
      'not done',
      'done',
      // Newer releases of Python accept it.
      expect.stringMatching(/^the authority alone: \w+ refused$/),
      'pods: ok ok',
      'kubeconfig: ok ok',
      '1',
    ]);
  });
});
