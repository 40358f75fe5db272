import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { servicesOf } from '../../../design/services/services.ts';
import { svgMarkup } from '../../../format/svg-element.ts';
import { writeDrawio } from '../../../picture/files/drawn/drawio.ts';
import { preparePictureExport } from '../../../picture/files/drawn/prepare-picture-export.ts';
import { prepareMermaidExport } from '../../../picture/files/job.ts';
import { viewIds } from '../../../picture/mermaid/view.ts';
import { simulateSlide } from '../../../picture/slides/simulate-slide.ts';
import { slidePicture } from '../../../picture/slides/slide-picture.ts';
import { withServiceEntries, withServiceHosts } from '../../../testing/designs/with-services.ts';
import { ordinaryDesign } from '../../../testing/generators/ordinary-design.ts';
import { quickPainter } from '../../../testing/outputs/doc-job.ts';
import { assessDesign } from '../jobs/assess.ts';
import { decodeSnapshot } from './embed-snapshot.ts';
import { encodeSnapshot } from './encode-snapshot.ts';

const display = fc.record({
  language: fc.constantFrom('en', 'zh'),
  theme: fc.constantFrom('light', 'dark'),
  addresses: fc.boolean(),
  ports: fc.boolean(),
});
type Display = typeof display extends fc.Arbitrary<infer Value> ? Value : never;

/** Every picture, draw.io file, diagram, slide and embed code, also with the services' hosts down. */
function outputsOf(design: Topology, shown: Display): string[] {
  const index = indexTopology(design);
  const { language, addresses } = shown;
  const targets = servicesOf(index).flatMap(({ hosts }) => hosts.map(({ id }) => id));
  const told = simulateSlide(index, {
    id: 'a',
    steps: [{ action: 'fail', targets: [...new Set(targets)] }],
  });
  const pictures = [undefined, told].flatMap((played) => {
    const job = preparePictureExport(index, { ...shown, played, carry: false }, quickPainter);
    return [svgMarkup(job.draw(shown.theme)), writeDrawio(job)];
  });
  const diagrams = viewIds.flatMap((view) => {
    const options = { language, addresses: addresses ? 'all' : 'none', carry: false } as const;
    const { text, description, notes } = prepareMermaidExport(
      index,
      view,
      options,
      quickPainter,
    ).diagram;
    return [text, description, ...notes.map((each) => renderMessage(each, language))];
  });
  const assessment = runToEnd(assessDesign({ topology: design, revision: 0 }));
  return [
    JSON.stringify(decodeSnapshot(encodeSnapshot(design, assessment, { addresses }))),
    ...pictures,
    ...diagrams,
    // Slides have no option to hide addresses.
    ...(addresses
      ? [svgMarkup(slidePicture(index, told, { number: 1, of: 1, design: '' }, shown))]
      : []),
  ];
}

/** Every planted value has one of these parts. A wrapped line or a Mermaid id would still have it. */
const planted = /.{0,40}(?:zq|203[.-]0[.-]113|db8[:-]77).{0,40}/gi;
const leaksIn = (outputs: readonly string[]): string[] => outputs.join('\n').match(planted) ?? [];

const server = (n: number) => fc.constantFrom(`zq${n}.zqcorp.net`, `203.0.113.${n}`);
const settings = fc.record({
  jump: server(1),
  registry: server(2),
  mirror: server(3),
  proxy: server(4),
  issuer: server(5),
  backup: fc.constantFrom('s3://zqbucket/zqpath', 'zquser@zq6.zqcorp.net:/zqpath'),
  dns: fc.subarray(['203.0.113.7', '2001:db8:77::53'], { minLength: 1 }),
  onHosts: fc.subarray(['registry', 'bastion', 'dns', 'backup', 'Keycloak', 'squid']),
});

it('shows a service from a setting by its kind alone', () =>
  fc.assert(
    fc.property(ordinaryDesign, settings, display, (plain, set, shown) => {
      const design: Topology = {
        ...withServiceHosts(plain, [['GitLab'], set.onHosts]),
        cluster: {
          ...plain.cluster,
          sshJumpHost: `zquser@${set.jump}`,
          imageRegistry: `${set.registry}/zqpath`,
          registryMirrors: [`docker.io=https://${set.mirror}/zqpath`],
          httpProxy: `http://${set.proxy}:3128`,
          apiServerOptions: [{ name: 'oidc-issuer-url', value: `https://${set.issuer}/zqpath` }],
        },
        etcdClusters: plain.etcdClusters.map((each) => ({ ...each, backupTarget: set.backup })),
        network: { ...plain.network, dnsServers: set.dns },
      };
      const servers = servicesOf(indexTopology(design)).flatMap((each) => each.servers);
      expect(servers.length).toBe(5 + design.etcdClusters.length + set.dns.length);
      const outputs = outputsOf(design, shown);
      expect(leaksIn(outputs)).toEqual([]);
      expect(outputs[0]).toContain('"label":"Backup"');
    }),
    { numRuns: 8, endOnFailure: true },
  ));

const address = fc.constantFrom(
  '203.0.113.9',
  '203.0.113.0/24',
  '2001:db8:77::9',
  'zq.zqcorp.net',
  'ip-203-0-113-9',
);
const secret = fc.constantFrom('https://bob:zqsecret@vault', 'password=zqsecret');

it('masks secrets, and hidden addresses, in every text of a service', () =>
  fc.assert(
    fc.property(ordinaryDesign, address, secret, display, (plain, hidden, masked, shown) => {
      const text = shown.addresses ? masked : hidden;
      const design = withServiceEntries(withServiceHosts(plain, [[text], [`DNS ${text}`]]), [
        { name: text, from: [`${text} 443`], to: [`Office ${text} 80`] },
        { name: `Vault (${text})`, addresses: [text], from: [`DNS ${text} 53`] },
      ]);
      expect(leaksIn(outputsOf(design, shown))).toEqual([]);
    }),
    { numRuns: 10, endOnFailure: true },
  ));
