import { expect, test } from '../../support/fixtures.ts';
import { message } from '../../../src/design/model/message.ts';
import { partOfLabel } from '../../support/labels.ts';

const failProxy = message({ en: 'Fail {what}' }, { what: 'proxy on worker-1' });

test('a proxy on each node replaces the load balancers, and only its own node fails with it', async ({
  unopened: designer,
}) => {
  const { canvas, files, inspector, simulation, verdict } = designer;
  await designer.startFrom('stacked-3-zones');
  await canvas.select(canvas.shape('vip', 'api-vip'));
  await designer.runCommand('change-front');
  await designer.page.getByRole('dialog').getByRole('button', { name: 'More' }).click();
  await designer.frontChoice('nodeProxy').click();
  const proxy = canvas.shape('node-proxy', 'api');
  await expect(proxy).toBeVisible();
  await expect(canvas.shapes('load-balancer')).toHaveCount(0);
  const { endpoints, links } = await designer.topology();
  expect(links.filter(({ from }) => from === endpoints[0]?.id)).toHaveLength(3);
  await expect(verdict.survives('zone')).toBeVisible();

  await canvas.select(proxy);
  await inspector.choose('node-proxy.software', { value: 'nginx' });
  await designer.openPanel('files');
  await files.open('hosts/worker-1/etc/kubernetes/node-proxy/nginx.conf');
  await expect(files.content('hosts/worker-1/etc/kubernetes/node-proxy/nginx.conf')).toContainText(
    'listen 127.0.0.1:6443',
  );
  await designer.openPanel('files');

  await simulation.begin();
  await simulation.choose(
    canvas.shape('worker', 'worker-1'),
    'canvas:simulation.programs',
    failProxy,
  );
  await expect(simulation.answer).toHaveAttribute('data-api', 'available');
  await expect(canvas.shape('worker', 'worker-1')).toHaveAccessibleName(
    partOfLabel('canvas:simulation.why.processes', { about: 'proxy' }),
  );
});
