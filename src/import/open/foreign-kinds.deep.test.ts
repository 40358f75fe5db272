import { expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { unsupportedTextMessage } from './foreign-kinds.ts';

it.each([
  ['{"type":"excalidraw","version":2}', /Excalidraw/],
  ['apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: X', /Cluster API/],
  ['Vagrant.configure("2") do |config|', /Vagrantfile/],
  ['apiVersion: v1\nkind: Config\nclusters: []', /kubeconfig/],
  ['- hosts: all\n  tasks: []', /playbook.*inventory/],
  ['apiVersion: apps/v1\r\nkind: Deployment\r\n', /Kubernetes object/],
  ['services:\n  haproxy:\n    image: haproxy:3.2', /Compose file.*haproxy\.cfg/],
])('names the kind of %j and what to bring', (text, expected) => {
  const said = unsupportedTextMessage(text, 'file');
  expect(said && renderMessage(said, 'en')).toMatch(expected);
});

it.each(['apiVersion: quorate/v3', 'flowchart LR', 'The machine: a cluster: prose'])(
  'does not know %j',
  (text) => {
    expect(unsupportedTextMessage(text, 'file')).toBeUndefined();
  },
);
