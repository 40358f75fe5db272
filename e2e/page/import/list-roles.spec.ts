import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

const azureList = [
  'Name\tPrivate IP\tZone\tRole',
  ...[1, 2, 3].map((n) => `cp-${n}\t10.180.4.1${n}\twesteurope-${n}\tcontrol plane`),
  'lbi-api\t10.180.4.100\tzone-redundant\tAzure load balancer',
].join('\n');

test('the cloud load balancer of an opened list becomes the endpoint', async ({ designer }) => {
  await designer.dropFiles({ name: 'hosts.tsv', content: azureList });
  const dialog = designer.page.getByRole('dialog');
  await expect(dialog.getByRole('combobox', { name: 'Azure load balancer' })).toHaveText(
    'Cloud load balancer',
  );
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 4 })).click();
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(3);
  const { cluster, endpoints, failureDomains } = await designer.topology();
  expect(cluster.environment).toBe('azure');
  expect(failureDomains).toHaveLength(3);
  expect(endpoints).toMatchObject([{ kind: 'cloud-lb', name: 'lbi-api', address: '10.180.4.100' }]);
});

test('the preview of a pasted list shows a guessed role', async ({ designer }) => {
  const { page } = designer;
  await page.evaluate(() =>
    navigator.clipboard.writeText(
      'name,ip,role\ntower,10.0.0.11,Control+Worker\nm2,10.0.0.12,master\nm3,10.0.0.13,master\nw1,10.0.0.14,worker (also master)',
    ),
  );
  await page.keyboard.press('Control+v');
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText(
    'Quorate guessed the role of tower (read as “worker”), w1 (read as “worker”).',
  );
  await dialog.getByRole('combobox', { name: 'Control+Worker' }).click();
  await page.getByRole('option', { name: 'Master', exact: true }).click();
  await expect(dialog).toContainText('Quorate guessed the role of w1 (read as “worker”).');
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 4 })).click();
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(3);
});
