import { questionOf } from '../src/verdict/unknown/questions.ts';
import { indexTopology } from '../src/design/graph/topology-index.ts';
import { renderMessage, type Message } from '../src/design/model/message.ts';
import { topology } from '../src/testing/topology-builder.ts';
import { expectAccessible } from './expect-accessible.ts';
import { expect, test } from './fixtures.ts';
import { namedBy } from './labels.ts';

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
  designer,
}) => {
  const { page } = designer;
  await designer.openFiles({ name: 'two.topology.json', content: JSON.stringify(design) });
  await designer.judged();
  await designer.openPanel('problems');
  const questions = page.getByRole('region', namedBy('problems:questions'));
  const question = questionOf(indexTopology(design), { fact: 'subnet', element: 'vip' });
  await expect(questions).toContainText(said(question?.condition));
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
