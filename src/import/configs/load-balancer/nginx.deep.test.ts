import { expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { nginxReader } from './nginx.ts';

const readNginx = (text: string, file = 'nginx.conf') => readConfig(nginxReader, text, file);

const usual = `user nginx;
worker_processes 2;
events { worker_connections  2048; }
http {
    log_format main '$remote_addr "$request" {#}';
    server { listen 80; location / { return 200 "listen; }"; } }
}
stream {
    upstream apiserver {
        server 10.0.0.11:6443 max_fails=3 fail_timeout=30s; # first; master
        server 10.0.0.12:6443 max_fails=3
            fail_timeout=30s;
        server 10.0.0.13:6443 backup;
        server 10.0.0.14:6443 down;
    }
    server {
        listen 16443;
        proxy_timeout 10m;
        proxy_pass apiserver;
    }
}
`;

it('reads the masters behind a stream, with its settings', () => {
  const { of, notes } = readNginx(usual);
  const [proxy] = of('proxy');
  expect(proxy?.settings).toEqual({
    software: 'nginx',
    port: 16443,
    mode: 'tcp',
    healthCheck: 'tcp',
    idleTimeout: 600,
    maxConnections: 2047,
  });
  expect(
    proxy?.backends.map(({ at, machine, standby }) => [at.line, machine.addresses[0], standby]),
  ).toEqual([
    [10, '10.0.0.11', false],
    [11, '10.0.0.12', false],
    [13, '10.0.0.13', true],
  ]);
  expect(notes).toEqual([expect.stringMatching(/^14 .*marked as down/)]);
});

it('reads a partial file, a single master, and one that terminates TLS', () => {
  const part =
    'upstream k8s { server 10.0.0.11:6443; }\nserver { listen [::]:6443; proxy_pass k8s; }';
  expect(readNginx(part).of('proxy')[0]).toMatchObject({ boundTo: [], settings: { port: 6443 } });
  const single = 'server {\n listen 10.0.0.5:443;\n proxy_pass master-1:6443;\n}';
  expect(readNginx(single).of('proxy')[0]).toMatchObject({
    boundTo: ['10.0.0.5'],
    backends: [{ machine: { names: ['master-1'] } }],
  });
  const http =
    'http {\n server {\n listen 443 ssl;\n location / { proxy_pass https://10.0.0.11:6443/; }\n }\n}';
  expect(readNginx(http).of('proxy')[0]?.settings).toMatchObject({ mode: 'http', idleTimeout: 60 });
});

it('reports a template, or a file without a kube-apiserver', () => {
  expect(() => readNginx('server {\n listen 80;\n proxy_pass http://10.0.0.1:3000;\n}')).toThrow(
    'has no kube-apiserver',
  );
  const main =
    'http {\n include mime.types;\n include /etc/nginx/conf.d/*.conf;\n}\nserver { listen 80; }';
  expect(() => readNginx(main)).toThrow('includes /etc/nginx/conf.d/*.conf.');
  expect(() => readNginx(usual.replace('10.0.0.11', '${HOST_IP}'))).toThrow(
    /^10 This file is an unrendered template/,
  );
});
