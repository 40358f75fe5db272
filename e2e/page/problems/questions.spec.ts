import { questionOf } from '../../../src/verdict/unknown/questions.ts';
import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import { renderMessage, type Message } from '../../../src/design/model/message.ts';
import { topology } from '../../../src/testing/topology-builder.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

/** Two load balancers whose addresses look like two networks, and a version that nobody chose. */
const design = topology('two sites')
  .zones(3)
  .stacked(3)
  .loadBalancers(2)
  .vip('10.0.0.100')
  .with(({ hosts, checks }) => {
    Object.assign(hosts.at(-1) ?? {}, { addresses: ['10.0.7.5'] });
    checks.unknown = [{ fact: 'kubernetes-version' }, { fact: 'address', element: 'host-m1' }];
  })
  .build();

const said = (text: Message | undefined): string =>
  renderMessage(text ?? { text: { en: '' } }, 'en');

test('an open question is answered beside the problems, and returns after undo', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await designer.startWith(design);
  await designer.openPanel('problems');
  const questions = page.getByRole('region', namedBy('problems:questions'));
  const question = questionOf(indexTopology(design), { fact: 'subnet', element: 'vip' });
  await expect(questions).not.toContainText(`if ${said(question?.condition)}`);
  await expect(questions).toContainText(said(question?.text));
  await expectAccessible(designer, 'open questions');
  const [yes] = question?.answers ?? [];
  await questions
    .getByRole('button', { name: said(yes?.label), exact: true })
    .first()
    .click();
  await expect(questions).not.toContainText(said(question?.text));
  await designer.undoButton().click();
  await expect(questions).toContainText(said(question?.text));
});

test('masters without a zone are placed one after the other', async ({ unopened: designer }) => {
  const { page } = designer;
  const open = topology()
    .zones(2)
    .stacked(3)
    .kubeVip('10.0.0.100')
    .oneSegment()
    .with(({ hosts }) => hosts.slice(1).forEach((host) => delete host.failureDomain))
    .build();
  await designer.startWith(open);
  const line = page.getByRole('region', namedBy('verdict:label'));
  await designer.verdict.choose('In zone-b');
  await expect(line).toContainText('master-3');
  await expect(line).not.toContainText('master-2');
  await designer.judged();
  await designer.verdict.choose('In zone-a');
  await expect(line).toContainText('Fails if zone-a is lost');
});
