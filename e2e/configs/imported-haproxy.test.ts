import { expect, it } from 'vitest';
import { haproxyFile, importFiles } from '../../src/testing/imports/imported.ts';
import { describeWith, inNetns } from './tools.ts';

/** Like kube-apiserver, Node.js answers HTTP/1.1 without a Host header with 400. */
const server = `const { readFileSync: read } = require('node:fs');
require('node:https')
  .createServer({ key: read('key'), cert: read('cert') }, (_, response) => response.end('ok'))
  .listen(6443, () => require('node:fs').writeFileSync('up', ''));`;

/** Whether a client gets an answer through HAProxy after its first health check. */
async function isServed(config: string): Promise<boolean> {
  const { stdout } = await inNetns(`cd "$(mktemp -d)"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=api -keyout key -out cert 2>/dev/null
cat >server.cjs <<'END'
${server}
END
cat >haproxy.cfg <<'END'
${config}
frontend statistics
  mode http
  bind 127.0.0.1:8404
  stats uri /
END
'${process.execPath}' server.cjs >/dev/null 2>&1 & server=$!
for _ in $(seq 300); do [ -e up ] && break; sleep 0.1; done
haproxy -f haproxy.cfg >/dev/null 2>&1 & proxy=$!
for _ in $(seq 300); do curl -s 'http://127.0.0.1:8404/;csv' | grep -Eq ',L7(OK|STS),' && echo checked && break; sleep 0.1; done
curl -sk --max-time 20 https://127.0.0.1:8443/
kill $server $proxy
rm -r "$PWD"`);
  expect(stdout).toContain('checked');
  return stdout.includes('ok');
}

describeWith(['namespaces', 'haproxy', 'curl', 'openssl'], 'an imported haproxy.cfg', () => {
  it.each([
    {},
    { options: 'check ssl verify none' },
    { check: 'option httpchk GET /readyz HTTP/1.1' },
    { check: 'option httpchk\nhttp-check send meth GET uri /readyz ver HTTP/1.1' },
    { check: 'option httpchk GET /readyz HTTP/1.1\nhttp-check send hdr Host api' },
  ])('has an error exactly if HAProxy serves no client: %j', async (settings) => {
    const real = haproxyFile({ ...settings, bind: '*:8443', servers: ['m1 127.0.0.1:6443'] });
    const { alarms } = await importFiles({ 'haproxy.cfg': haproxyFile(settings) });
    expect(alarms.length === 0).toBe(await isServed(real));
  });
});
