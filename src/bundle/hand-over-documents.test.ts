import { expect, test } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { runToEnd } from '../design/model/utils/run-to-end.ts';
import { designSummaryPage } from '../report/design-summary-page.ts';
import { designPageFile } from '../report/page-file.ts';
import { designReviewMarkdown } from '../report/review-report.ts';
import { designWithInstaller } from '../testing/generators/arbitrary-installer.ts';
import { topology } from '../testing/topology-builder.ts';
import type { BundleDownload } from './config-files/download.ts';
import { buildDesignBundleInSteps } from './design-bundle.ts';

test.each(['kubeadm', 'rke2'] as const)('all documents for %s have the same sections', (id) => {
  const hosts = topology().zones(3).stacked(3).workers(30).loadBalancers(2).vip('10.0.0.250');
  const design = designWithInstaller(id, hosts.build());
  const index = indexTopology(design);
  const inZip = (download: BundleDownload, path: string): string =>
    runToEnd(buildDesignBundleInSteps(design, 'en', { download })).files.find(
      (file) => file.path === path,
    )!.content;
  const [page, ...others] = [
    designPageFile('markdown', designSummaryPage(index, 'en'), { date: 'today' }),
    designReviewMarkdown(index, 'en'),
    inZip('installer', 'README.md'),
    inZip('configs', 'docs/firewall.md'),
  ].map((text) =>
    /## Requirements\n[^]*## Machines\n[^]*## Network\n[^]*## Connections\n[^]*?redirect to other hosts, which the firewall must also allow\./
      .exec(text)?.[0]
      // Config files are installed by hand, which needs other download servers.
      .replace(/^.*\| (?:packages and binaries|container images) \|\n/gm, ''),
  );
  expect(page).toContain('| all nodes |');
  expect(page).not.toMatch(/\d+ more/);
  expect(others).toEqual([page, page, page]);
});
