import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { keptNamesNotice, planKeepSuggestions } from './suggestions.ts';

it('says which of a template’s names one press keeps', () => {
  const template = templateById('stacked-3-zones')!.build();
  const patch = { addresses: ['10.61.1.5'] };
  const design = runCommands(template, {
    type: 'update-element',
    collection: 'hosts',
    id: 'host-lb-1',
    patch,
  });
  const index = indexTopology(design);
  expect(renderMessage(keptNamesNotice(index)!, 'en')).toMatch(/^Kept the names .*master-1/);
  expect(
    keptNamesNotice(indexTopology(runCommands(design, planKeepSuggestions(index)))),
  ).toBeUndefined();
});
