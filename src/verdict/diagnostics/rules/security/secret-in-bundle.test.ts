import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { findSecrets } from '../../../../design/model/secrets/secrets.ts';
import { rule } from './secret-in-bundle.ts';

const designWith = (change: (document: Topology) => void) =>
  topology().stacked(3).loadBalancers(2).vip('10.0.0.100').with(change);

const pem = '-----BEGIN PRIVATE KEY-----\nMIIE\n-----END PRIVATE KEY-----';
const hex = '3f9a0c7d5e1b8642'.repeat(4);

const expectNoSecrets = (document: Topology) => expect(findSecrets(document)).toEqual([]);

ruleTester(rule, {
  valid: [
    { name: 'a design without secrets', topology: designWith(() => undefined) },
    {
      name: 'a password that is created on the hosts',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100', { vrrpVersion: 2, authentication: true }),
    },
    {
      name: 'an etcd cluster token, and a file that contains tokens',
      topology: designWith(({ cluster, etcdClusters: [etcd] }) => {
        etcd?.options.push({ name: 'initial-cluster-token', value: 'k8s-1a2b3c4d5e6f7a8b' });
        cluster.apiServerOptions.push({ name: 'token-auth-file', value: '/etc/tokens.csv' });
      }),
    },
  ],
  invalid: [
    {
      name: 'a private key in the description',
      topology: designWith(({ metadata }) => {
        metadata.description = `Prod.\n${pem}`;
      }),
      diagnostics: [
        {
          messageId: 'privateKey',
          severity: 'warning',
          targets: ['cluster'],
          data: { place: 'metadata.description' },
        },
      ],
      fix: 'suggestion',
      fixed: (document) => {
        expectNoSecrets(document);
        expect(document.metadata.description).toBe('Prod.');
      },
    },
    {
      name: 'private keys in notes',
      topology: designWith((document) => {
        document.notes = [
          { id: 'a', text: pem },
          { id: 'b', text: `Prod.\n${pem}` },
        ];
      }),
      diagnostics: [{ messageId: 'privateKey', targets: ['cluster'] }],
      fix: 'suggestion',
      fixed: (document) => expect(document.notes).toEqual([{ id: 'b', text: 'Prod.' }]),
    },
    {
      name: 'a password in a note',
      topology: designWith((document) => {
        document.notes = [{ id: 'a', text: 'iLO password: hunter2' }];
      }),
      diagnostics: [{ messageId: 'password', severity: 'info', targets: ['cluster'] }],
      fix: 'suggestion',
      fixed: expectNoSecrets,
    },
    {
      name: 'a certificate key in a note',
      topology: designWith((document) => {
        document.notes = [{ id: 'a', text: `join --certificate-key ${hex}` }];
      }),
      diagnostics: [{ messageId: 'certificateKey', severity: 'warning', targets: ['cluster'] }],
      fix: 'suggestion',
      fixed: expectNoSecrets,
    },
    {
      name: 'a bootstrap token in an unknown key',
      topology: designWith(({ hosts: [host] }) => {
        if (host) host['join'] = { token: 'abcdef.0123456789abcdef', port: 6443 };
      }),
      diagnostics: [
        { messageId: 'token', targets: ['host-m1'], data: { place: 'hosts[0].join.token' } },
      ],
      fix: 'suggestion',
      fixed: ({ hosts: [host] }) => expect(host?.['join']).toMatchObject({ port: 6443 }),
    },
    {
      name: 'a secret and a masked one in the flags',
      topology: designWith(({ cluster }) => {
        cluster.apiServerOptions.push(
          { name: 'profiling', value: 'false' },
          { name: 'certificate-key', value: hex },
          { name: 'tls-password', value: '***' },
        );
      }),
      diagnostics: [
        {
          messageId: 'setting',
          severity: 'error',
          targets: ['cluster'],
          data: { names: 'certificate-key, tls-password' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) =>
        expect(cluster.apiServerOptions).toEqual([{ name: 'profiling', value: 'false' }]),
    },
    {
      name: 'passwords in several settings of one VIP',
      topology: designWith(({ endpoints: [vip] }) => {
        if (!vip) return;
        vip['auth_pass'] = 'K8SHA_KA';
        vip['peers'] = ['a', 'b', 'c'].map((password) => ({ password }));
      }),
      diagnostics: [
        {
          messageId: 'password',
          targets: ['vip'],
          data: {
            place:
              'endpoints[0].auth_pass, endpoints[0].peers[0].password, endpoints[0].peers[1].password, …',
          },
        },
      ],
      fix: 'suggestion',
      fixed: (document) => {
        expectNoSecrets(document);
        expect(document.endpoints[0]).not.toHaveProperty('auth_pass');
      },
    },
    {
      name: 'secrets in a link and in the network settings',
      topology: designWith(({ links: [link], network }) => {
        if (link) link['notes'] = pem;
        network['snmp'] = { passphrase: 'hunter2' };
      }),
      diagnostics: [
        { messageId: 'password', targets: ['network'] },
        { messageId: 'privateKey', targets: ['lb1-m1'] },
      ],
      fix: 'suggestion',
      fixed: expectNoSecrets,
    },
    {
      name: 'a key at the top level of the document, which edits cannot reach',
      topology: designWith((document) => {
        document['kubeconfig'] = { 'client-key-data': btoa(pem) };
      }),
      diagnostics: [
        {
          messageId: 'privateKey',
          targets: ['cluster'],
          data: { place: 'kubeconfig.client-key-data' },
        },
      ],
      fix: 'none',
    },
  ],
});
