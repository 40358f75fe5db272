import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { templates } from '../templates/registry.ts';
import { findSecrets, maskSecrets, quotedPathText, withoutSecrets } from './secrets.ts';

const hex = '3f9a0c7d5e1b8642'.repeat(4);
const pem = '-----BEGIN EC PRIVATE KEY-----\nMHcCAQEEIJ\n-----END EC PRIVATE KEY-----';
const base64 = (text: string): string => btoa(text);
const jwt = `eyJ${'hbGciOiJS'.repeat(2)}.eyJ${'pc3MiOiJr'.repeat(2)}.${'c2lnbmF0dXJl'.repeat(2)}`;

const listSecrets = (document: unknown): string[] =>
  findSecrets(document).map(({ kind, path }) => `${kind} ${quotedPathText(path)}`);

describe('secrets', () => {
  it.each([
    ['privateKey notes', { notes: `key:\n${pem}\n` }],
    ['privateKey notes', { notes: '-----BEGIN OPENSSH PRIVATE KEY-----\ncut off' }],
    ['privateKey a', { a: base64('-----BEGIN RSA PRIVATE KEY-----\nMIIE\n') }],
    ['privateKey a', { a: base64('-----BEGIN PRIVATE KEY-----\nMIIE\n') }],
    ['privateKey a', { a: base64('-----BEGIN EC PRIVATE KEY-----\nMIIE\n') }],
    ['privateKey a', { a: base64('-----BEGIN OPENSSH PRIVATE KEY-----\nMIIE\n') }],
    ['privateKey a', { a: base64('-----BEGIN ENCRYPTED PRIVATE KEY-----\nMIIE\n') }],
    ['token notes', { notes: 'kubeadm join --token abcdef.0123456789abcdef.' }],
    ['token token', { token: 'x7k2pq.0a1b2c3d4e5f6a7b' }],
    ['token saToken', { saToken: jwt }],
    ['token "cloud.secretKey"', { 'cloud.secretKey': 'wJa1rXUt2nFEMI7K7MDENGbPxRf' }],
    ['certificateKey certificateKey', { certificateKey: hex }],
    ['certificateKey notes', { notes: `join --certificate-key ${hex} --control-plane` }],
    ['password a.authPass', { a: { authPass: 'K8SHA_KA' } }],
    ['password a.auth_pass', { a: { auth_pass: 1111 } }],
    ['password Password', { Password: 'hunter2' }],
    ['password notes', { notes: 'authentication {\n  auth_type PASS\n  auth_pass 42\n}' }],
    ['password httpProxy', { httpProxy: 'http://me:pa$$@w:rd@proxy' }],
    ['password httpProxy', { httpProxy: 'me:hunter2@proxy:3128' }],
    ['password backupTarget', { backupTarget: 'sftp://backup:hunter2@10.0.0.9/etcd' }],
    [
      'password o[1].value',
      {
        o: [
          { name: 'a', value: 'b' },
          { name: 'db-password', value: 'x1' },
        ],
      },
    ],
  ])('are found at %s', (where, document) => {
    expect(listSecrets(document).map((each) => each.replace(/\["(.*)"\]$/, '"$1"'))).toEqual([
      where,
    ]);
  });

  it.each([
    // Names, including some that look like tokens.
    { name: 'node01.k8scluster1prod2', endpoint: 'master.cluster1a2b3c4d5e' },
    { hosts: [{ addresses: ['api001.prodcluster00001'] }] },
    { notes: 'See https://node01.prodcluster00001/x and node01.prodcluster00001:6443.' },
    { notes: 'gitlab.internalexamples and v1.34.9, ask master.kubernetesmaster' },
    // Hashes and identifiers.
    { caCertHashes: [`sha256:${hex}`], digest: hex, commit: hex.slice(0, 40) },
    { notes: `image@sha256:${hex}`, certificateKey: '0'.repeat(64) },
    // Certificates are public.
    { ca: '-----BEGIN CERTIFICATE-----\nMIIC\n-----END CERTIFICATE-----' },
    { ca: base64('-----BEGIN CERTIFICATE-----\nMIIC\n') },
    { key: '-----BEGIN PUBLIC KEY-----\nMFkw\n-----END PUBLIC KEY-----' },
    // Values that refer to a secret but do not contain one.
    { secret: 'kubeadm-certs', tlsSecret: 'ingress-tls-2024', token: 'made on site' },
    { initialClusterToken: 'k8s-a1b2c3d4e5f6a7b8c9', 'etcd-cluster-token': 'a1b2c3d4e5f6a7b8c9d0' },
    { options: [{ name: 'initial-cluster-token', value: 'etcd-a1b2c3d4e5f6a7b8' }] },
    { options: [{ name: 'token-auth-file', value: '/etc/kubernetes/tokens.csv' }] },
    { password: '', auth_pass: '${VRRP_PASSWORD}', Passwd: '{{ vault_pass }}', passphrase: '***' },
    { password: '/run/secrets/vrrp', secretKey: 'env:AWS_SECRET_ACCESS_KEY_1a2b3c' },
    { authentication: true, passwords: 3, tokenTtl: '2h0m0s1a2b3c4d5e6f7g8h9' },
    {
      notes: 'auth_pass is made on site; the password is in the safe. No https://user@host:1/ here',
    },
    { backupTarget: 's3://etcd-backups/prod', url: 'http://10.0.0.1:2379,http://10.0.0.2:2379' },
  ])('are not found in %o', (document) => {
    expect(listSecrets(document)).toEqual([]);
  });

  it('are in no template', () => {
    expect(templates.flatMap(({ build }) => listSecrets(build()))).toEqual([]);
  });

  it('are searched in deep and unusual documents without hanging', () => {
    let deep: unknown = pem;
    for (let level = 0; level < 5000; level += 1) deep = [deep];
    expect(listSecrets({ deep, nothing: null, number: NaN })).toEqual([]);
  });
});

describe('maskSecrets', () => {
  it.each([
    ['iLO login admin, password: hunter2Secret!', 'iLO login admin, password: ***'],
    ['Password="correct horse" for BMC', 'Password=*** for BMC'],
    ['root pwd: $ecret!', 'root pwd: ***'],
    ['iLO 密码：hunter2!，请勿外传', 'iLO 密码：***，请勿外传'],
    ['口令是 hunter2', '口令是 ***'],
    ['root password is Herbst2025x, ask ops', 'root password is *** ask ops'],
    ['BMC pw Fruehling77', 'BMC pw ***'],
    ['Passwort: Geheim123x', 'Passwort: ***'],
    ['password：hunter2。完', 'password：***。完'],
    ['use --oidc-client-secret=SuperGeheim here', 'use --oidc-client-secret=*** here'],
    ['https://nas/?key=a&token=Geheim', 'https://nas/?key=a&token=***'],
    ['s3://AKIA:wJa/rX+t@bucket/etcd', 's3://AKIA:***@bucket/etcd'],
    ['backup:hunter2@nas:/etcd', 'backup:***@nas:/etcd'],
  ])('masks %s', (text, masked) => {
    expect(maskSecrets(text)).toBe(masked);
    expect(findSecrets(masked)).toEqual([]);
  });

  it.each([
    'https://a.blob.core.windows.net/etcd?sv=2024-11-04&sig=@&sp=cw',
    'https://a.s3.amazonaws.com/etcd?X-Amz-Expires=60&X-Amz-Signature=@',
    'https://a.s3.amazonaws.com/etcd?Signature=@&Expires=60',
    'https://storage.googleapis.com/a/etcd?x-goog-signature=@&x-goog-expires=60',
    'https://a.oss-cn-hangzhou.aliyuncs.com/etcd?x-oss-signature-version=OSS4-HMAC-SHA256&x-oss-signature=@',
    'https://a.cos.ap-beijing.myqcloud.com/etcd?q-sign-time=1700000000;1700003600&q-signature=@',
    'https://a.cos.ap-beijing.myqcloud.com/etcd?sign=@',
    'https://swift.example/v1/a/etcd?temp_url_sig=@&temp_url_expires=60',
    'See [the snapshot](https://a.example/etcd?sv=1&amp;sig=@).',
  ])('masks only the signature of %s', async (url) => {
    const masked = url.replace('@', '***');
    await fc.assert(
      fc.property(fc.base64String({ minLength: 28, maxLength: 700 }), (signature) => {
        for (const written of [signature, encodeURIComponent(signature)]) {
          const backupTarget = url.replace('@', written);
          expect(maskSecrets({ backupTarget })).toEqual({ backupTarget: masked });
          expect(listSecrets({ backupTarget })).toEqual(['token backupTarget']);
        }
      }),
    );
    expect(findSecrets(masked)).toEqual([]);
  });

  it.each([
    'https://a.example/?sig=${SAS_SIGNATURE_OF_BACKUP}&design=three-zones-with-witness',
    'Password: see the vault',
    'password rotation every 90 days, password in vault01.example.org, password policy-2025',
    '密码：见保险柜',
    'password: ${BMC_PASSWORD}, passphrase: /run/secrets/key',
    'Secret: kubeadm-certs, ssh key: ed25519',
    'sftp:backup@nas:/etcd',
    'pause:3.10@sha256:0123',
    'https://nas:8443/@etcd',
  ])('keeps %s', (text) => {
    expect(maskSecrets(text)).toBe(text);
  });

  it.each([
    ['oidc-client-secret', 'SuperGeheim', true],
    ['vault-token', 'geheim', true],
    ['tls-password', '1234', true],
    ['oidc-client-secret', '/etc/oidc/secret', false],
    ['oidc-client-secret', '$(OIDC_SECRET)', false],
    ['serving-secret', 'kube-system/serving', false],
    ['etcd-s3-config-secret', 'k3s-s3', false],
    ['auth-token', 'jwt,pub-key=/etc/etcd/jwt.pub,sign-method=RS512', false],
    ['initial-cluster-token', 'Geheim', false],
    ['use-token', 'true', false],
    ['feature-gates', 'BoundToken=true,KMSv1=false', false],
  ])('takes the flag %s=%s for a secret: %s', (name, value, isSecret) => {
    expect(maskSecrets({ name, value })).toEqual({ name, value: isSecret ? '***' : value });
  });
});

describe('withoutSecrets', () => {
  it('keeps the text around a secret', () => {
    const notes = `Rack 7.\n${pem}\nDo not move.`;
    expect(withoutSecrets(notes, ['notes'])).toBe('Rack 7.\n\nDo not move.');
  });

  it('removes a key with its value, and a flag with its name', () => {
    const value = {
      password: 'hunter2',
      user: 'etcd',
      options: [
        { name: 'db-password', value: 'hunter2' },
        { name: 'v', value: '2' },
      ],
      list: ['a', pem],
    };
    expect(withoutSecrets(value, ['extra'])).toEqual({
      user: 'etcd',
      options: [{ name: 'v', value: '2' }],
      list: ['a', ''],
    });
    expect(withoutSecrets('hunter2', ['password'])).toBeUndefined();
  });
});

it('writes a path that users can follow', () => {
  expect(quotedPathText(['hosts', 2, 'my notes', 'x'.repeat(50)])).toBe(
    `hosts[2]["my notes"].${'x'.repeat(40)}…`,
  );
  expect(quotedPathText(['a', 'x7k2pq.0a1b2c3d4e5f6a7b'])).toBe('a[…]');
});
