import { describe, expect, it } from 'vitest';
import { renderMessage } from '../model/message.ts';
import { templates } from '../model/templates/registry.ts';
import { emptyTopology, type Topology } from '../model/topology.ts';
import { readEncodedTopology } from '../persistence/read-encoded-topology.ts';
import { encodedDesignInLink } from './design-in-link.ts';
import { longestLink, longLink, shareLink } from './share-link.ts';

const page = 'https://example.org/quorate/';

function linkOf(topology: Topology): string {
  const link = shareLink(topology, page);
  if (!link.ok) throw new Error(renderMessage(link.message, 'en'));
  return link.url;
}

/** Why there is no link, in English. */
function refusalOf(topology: Topology): string {
  const link = shareLink(topology, page);
  if (link.ok) throw new Error('a link was made');
  return renderMessage(link.message, 'en');
}

/** Text that does not compress: a 32 bit linear congruential sequence in base 36. */
function incompressibleText(characters: number): string {
  let text = '';
  for (let seed = 1; text.length < characters;) {
    seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
    text += (seed >>> 8).toString(36);
  }
  return text.slice(0, characters);
}

const withDescription = (description: string): Topology => {
  const topology = emptyTopology('x');
  return { ...topology, metadata: { ...topology.metadata, description } };
};

describe('share link', () => {
  it.each(templates.map((template) => [template.id, template] as const))(
    'restores %s, and needs no escaping',
    (_, template) => {
      const topology = template.build();
      const url = linkOf(topology);
      expect(new URL(url).href).toBe(url);
      expect(new URL(url).search).toBe('');
      const reading = readEncodedTopology(encodedDesignInLink(new URL(url).hash) ?? '', 'the link');
      expect(reading.ok && reading.topology).toEqual(topology);
    },
  );

  it('says when it is long', () => {
    const short = shareLink(emptyTopology('x'), page);
    expect(short).toMatchObject({ ok: true, long: false });
    const long = shareLink(withDescription(incompressibleText(longLink)), page);
    expect(long).toMatchObject({ ok: true, long: true });
  });

  it('is refused if it could not be opened, with its length', () => {
    expect(refusalOf(withDescription(incompressibleText(90_000)))).toMatch(
      new RegExp(`would be \\d{5} characters long, .* ${longestLink} characters\\. .*file`),
    );
  });

  it.each([
    ['***', '-----BEGIN PRIVATE KEY-----\nMIIE'],
    ['join --token ***', 'join --token x7k2pq.0a1b2c3d4e5f6a7b'],
    ['sftp://backup:***@10.0.0.9/etcd', 'sftp://backup:hunter2@10.0.0.9/etcd'],
  ])('has “%s” instead of a secret, and says so', (masked, description) => {
    const link = shareLink(withDescription(description), page);
    expect(link).toMatchObject({
      url: linkOf(withDescription(masked)),
      notes: [{ data: { places: ['metadata.description'] } }],
    });
  });

  it('still opens if a mask does not fit the schema', () => {
    const design = withDescription('password: a'.padStart(4000));
    const cluster = { ...design.cluster, sshJumpHost: 'ops:hunter2@jump:22' };
    const word = encodedDesignInLink(new URL(linkOf({ ...design, cluster })).hash) ?? '';
    expect(readEncodedTopology(word, 'the link')).toMatchObject({
      topology: { cluster: { sshJumpHost: 'ops@jump:22' } },
    });
  });
});
