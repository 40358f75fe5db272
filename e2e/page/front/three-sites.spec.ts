import { expect, test } from '../../support/fixtures.ts';
import { label } from '../../support/labels.ts';
import { bytesOf } from '../../support/pages/designer-page.ts';
import { readZip } from '../../support/zip.ts';

const hosts = `Hostname\tIP address\tSite\tRole\tESXi host
fra-lb-01\t10.40.1.5\tFRA\tLoad balancer\tesx-fra-01
muc-lb-01\t10.40.2.5\tMUC\tLoad balancer\tesx-muc-01
fra-cp-01\t10.40.1.11\tFRA\tControl plane\tesx-fra-01
muc-cp-01\t10.40.2.11\tMUC\tControl plane\tesx-muc-01
ber-cp-01\t10.40.3.11\tBER\tControl plane\tesx-ber-01
fra-etcd-01\t10.40.1.21\tFRA\tetcd\tesx-fra-02
muc-etcd-01\t10.40.2.21\tMUC\tetcd\tesx-muc-02
ber-etcd-01\t10.40.3.21\tBER\tetcd\tesx-ber-01
fra-wk-01\t10.40.1.31\tFRA\tWorker\tesx-fra-01
fra-wk-02\t10.40.1.32\tFRA\tWorker\tesx-fra-02
muc-wk-01\t10.40.2.31\tMUC\tWorker\tesx-muc-01
muc-wk-02\t10.40.2.32\tMUC\tWorker\tesx-muc-02`;

for (const front of ['dns', 'external'] as const) {
  test(`three routed sites reach green and a zip in fifteen actions: ${front}`, async ({
    designer,
  }) => {
    const { page, inspector, verdict } = designer;
    const click = (name: string) => () => page.getByRole('button', { name, exact: true }).click();
    // A question with more than two answers has them in a menu.
    const answer = (name: string) => [
      click('Answer…'),
      () =>
        page
          .getByRole('menuitem', { name })
          .click()
          .then(() => designer.judged()),
    ];
    await page.evaluate((text) => navigator.clipboard.writeText(text), hosts);
    const actions: readonly (() => Promise<unknown>)[] = [
      () => page.keyboard.press('Control+v'),
      click('Apply 12 rows'),
      click('No, they don’t'),
      click('How do clients reach the API?'),
      async () => {
        await expect(designer.frontChoice('dns')).toBeFocused();
        await expect(designer.frontChoice('outside')).toContainText(
          'Turns fra-lb-01, muc-lb-01 into devices',
        );
        await (front === 'dns'
          ? designer.frontChoice(front).click()
          : designer.chooseBalancerOf(front));
      },
      ...(front === 'external' ? answer('By DNS (GSLB)') : []),
      ...answer('Independent links'),
      () => designer.press('show-hosts'),
      () =>
        inspector.enter(
          designer.view.getByLabel(front === 'dns' ? 'DNS name of the API' : 'Address of api', {
            exact: true,
          }),
          'k8s.corp.test',
        ),
      () => designer.press('show-files'),
    ];
    for (const action of actions) await action();
    await expect(verdict.sentence).toHaveText(
      'Survives the loss of any one host, hypervisor or zone',
    );
    await expect(designer.files.state).toHaveText(label('files:state.ready'));
    const files = readZip(await bytesOf(await designer.files.downloadZip()));
    expect(actions.length + 1).toBeLessThanOrEqual(15);
    const order = [...files].find(([path]) => /network-team\.md$|\.zone$/.test(path))?.[1].text;
    expect(order).toContain('k8s.corp.test');
    expect(order).toContain(front === 'dns' ? '10.40.2.5' : 'GSLB');
    expect([...files.keys()].filter((path) => path.endsWith('keepalived.conf'))).toEqual([]);
  });
}
