import { expect, it } from 'vitest';
import { templateById } from '../../design/model/templates/registry.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import { buildDesignBundleInSteps } from '../design-bundle.ts';

it.each(['stacked-3-zones', 'external-etcd'])('the commands in the README of %s', async (id) => {
  const design = templateById(id)!.build();
  for (const host of design.hosts) host.interface = 'ens18';
  const options = { download: 'configs', hasExtras: false } as const;
  const { files } = runToEnd(buildDesignBundleInSteps(design, 'en', options));
  const readme = files.find(({ path }) => path === 'README.md')?.content ?? '';
  // The bold words of a step name its hosts, in their order.
  const steps = readme.matchAll(/^\d+\. \*\*(.+?)\*\*.*\n\n```sh\n([^]*?)```$/gm);
  const commands = Array.from(steps, ([, hosts, block]) => `# ${hosts}\n${block}`);
  await expect(commands.join('\n')).toMatchFileSnapshot(`readme-commands/${id}.txt`);
});
