import { describe, expect, it } from 'vitest';
import { indexSections, type ManualSection } from '../../src/page/manual/search-index.ts';
import { requiredLanguageCases } from '../../src/testing/texts/may-lack-chinese.ts';
import { rules } from '../../src/verdict/diagnostics/registry.ts';
import { manualTexts } from './vite-manual.ts';

const files = manualTexts();
const sectionsIn = (language: string) =>
  JSON.parse(String(files.get(`manual/search.${language}.json`))) as ManualSection[];
const english = sectionsIn('en');

/** What readers asked, in English and in Chinese, and the sections that answer it. */
const questions = [
  ['calico', 'calico', /#(?:the-pod-network|pod-networks|settings-for-your-hosts)$/],
  ['restore etcd', '恢复 etcd', /#restore-etcd$/],
  ['worker sizes', '工作节点规格', /#(?:sizes|suggested-sizes|machines)$/],
  ['two data centers', '两个机房', /two-sites/],
  ['F5', 'F5', /#an-f5/],
  ['confluence', 'confluence', /#word-and-confluence$/],
  ['registry mirror', '镜像仓库', /#(?:settings-for-your-hosts|prepare-the-installation)$/],
  ['upgrade kubernetes', '升级 Kubernetes', /#upgrade-kubernetes$/],
  ['ingress', 'ingress', /my-ingress$/],
  ['renew certificates', '证书续期', /#renew-the-certificates$/],
  ['offline install', '离线安装', /#install-offline/],
  ['connect load balancer', '连接负载均衡器', /#connect-a-load-balancer/],
  ['change VIP address', '更换 VIP 地址', /#change-the-vips-address$/],
  ['How do I add a node?', '如何添加节点？', /#add-a-node$/],
] as const;

const languages = requiredLanguageCases(['en', 0], ['zh-CN', 1]);

describe.each(languages)('the search in %s', (language, column) => {
  const sections = sectionsIn(language);
  const search = indexSections(sections);

  /** The address of the same section in English. Both pages have the same outline. */
  function englishAddress(id: string): string | undefined {
    const page = `${id.split('.')[0]}.`;
    const ofPage = (all: ManualSection[]) => all.filter((each) => each.id.startsWith(page));
    return ofPage(english)[ofPage(sections).findIndex((each) => each.id === id)]?.id;
  }

  it.each(questions.map((each) => [each[column], each[2]] as const))(
    'answers “%s” among its first three results',
    (query, answer) => {
      const found = search(query).slice(0, 3);
      expect(found.map(({ id }) => englishAddress(id))).toContainEqual(
        expect.stringMatching(answer),
      );
    },
  );

  it('finds every rule first by its id', () => {
    expect(rules.filter(({ id }) => !search(id)[0]?.id.endsWith(`#${id}`))).toEqual([]);
  });

  it.each(['xyzzy', '?!', ''])('finds nothing for “%s”', (query) => {
    expect(search(query)).toEqual([]);
  });
});

it('has the text of a section without markup', () => {
  const { text } = english.find(({ id }) => id === 'command-line.html#install')!;
  expect(text).toContain('npm ci && npm pack');
  expect(text).not.toContain('<code');
});

describe('the manual still has', () => {
  const pages = `index bundle choosing ci-and-agents command-line designer designs diagrams
    first-cluster hosting installers model running-clusters troubleshooting rules/index
    reference/index reference/clouds reference/diagrams reference/documents reference/imports
    reference/installer reference/lists reference/other-installers reference/plans
    reference/settings reference/verdict`.split(/\s+/);

  it('every page of version 0.11.0', () => {
    const paths = pages.flatMap((page) => [`manual/${page}.html`, `manual/${page}.zh-CN.html`]);
    expect(paths.filter((path) => !files.has(path))).toEqual([]);
  });

  it.each(['', '.zh-CN'])('the upgrade steps, in CHANGELOG%s.html', (language) => {
    expect(String(files.get(`manual/index${language}.html`))).toContain(
      `href="CHANGELOG${language}.html"`,
    );
    expect(String(files.get(`manual/CHANGELOG${language}.html`))).toContain('apt-mark hold');
  });

  it.each([
    ['en', 'Can these load balancers serve my ingress?'],
    ['zh-CN', '这些负载均衡器能同时承载 Ingress 吗？'],
  ])('the heading that a message of `export` names, in %s', (language, heading) => {
    expect(indexSections(sectionsIn(language))(heading)[0]?.heading).toBe(heading);
  });
});

it('has the configs for hosting, because the zip of the page comes without the repository', () => {
  expect(files.get('manual/hosting.html')).toContain('href="deploy/nginx.conf"');
  expect(files.has('manual/deploy/nginx.conf')).toBe(true);
});
