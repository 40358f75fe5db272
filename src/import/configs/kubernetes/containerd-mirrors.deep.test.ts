import { expect, it } from 'vitest';
import { problemTexts } from '../../../testing/verdict/problem-texts.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { buildBundle } from '../../../bundle/bundle.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { containerdReader } from './containerd.ts';

function readMirrors(file: string, text: string) {
  expect(containerdReader.canRead(text, file)).toBe(true);
  const reading = containerdReader.read(text, file);
  if (!reading.ok) return { notes: [renderMessage(reading.message, 'en')] };
  const [fact] = reading.facts;
  return {
    mirrors: fact?.kind === 'cluster' ? fact.settings.registryMirrors : undefined,
    notes: reading.notes.map(({ message }) => renderMessage(message, 'en')),
  };
}

it('reads the mirrors in config.toml, without passwords and without the registry itself', () => {
  const table = '[plugins."io.containerd.grpc.v1.cri".registry';
  const text = `version = 2
${table}.mirrors."docker.io"]
  endpoint = [
    "https://me:geheim@one.example.com", # first
    # "https://old.example.com",
    'two.example.com:5000',
    "https://registry-1.docker.io",
  ]
${table}.mirrors."*"]
  endpoint = ["http://10.0.0.5/v2/all"]
${table}.configs."one.example.com".tls]
  ca_file = "/etc/ca.crt"
`;
  expect(readMirrors('config.toml', text)).toEqual({
    mirrors: [
      'docker.io=https://one.example.com',
      'docker.io=https://two.example.com:5000',
      '_default=http://10.0.0.5/v2/all',
    ],
    notes: [expect.stringContaining('does not store registry certificates')],
  });
});

const host = '[host."https://mirror.example.com"]\n  capabilities = ["pull", "resolve"]\n';

it.each([
  ['certs.d/quay.io/hosts.toml', '', 'quay.io'],
  ['certs.d/harbor:5000/hosts.toml', '', 'harbor:5000'],
  ['_default/hosts.toml', '', '_default'],
  ['hosts.toml', 'server = "https://registry-1.docker.io"\n', 'docker.io'],
])('finds the registry of %s', (file, server, registry) => {
  expect(readMirrors(file, server + host).mirrors).toEqual([
    `${registry}=https://mirror.example.com`,
  ]);
});

it('says if the registry is unknown', () => {
  expect(readMirrors('hosts.toml', host)).toEqual({
    notes: [expect.stringContaining('could not determine which registry')],
  });
});

it('reads what the bundle has, which leaves out what is no mirror', () => {
  const valid = ['https://a.example.com', 'http://b.example.com/v2/c'].map(
    (url) => `harbor.example.com:5000=${url}`,
  );
  const registryMirrors = [...valid, '../x=https://a.example.com', 'a.io=https://me:geheim@b.io'];
  const design = topology().cluster({ registryMirrors }).stacked(1).build();
  const { files } = buildBundle(design, { language: 'en' });
  const written = files.filter(({ path }) => path.endsWith('hosts.toml'));
  expect(written.map(({ path, content }) => readMirrors(path, content).mirrors)).toEqual([valid]);
  const said = problemTexts(design).join();
  expect(said).toContain(`Registry mirrors ${valid.length + 1}, ${valid.length + 2} must`);
  expect(said + files.map(({ content }) => content).join()).not.toContain('geheim');
});
