import { twoRoomsBuilder } from '../../../../testing/designs/two-rooms.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './storage-elsewhere.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'the array serves only its own zone',
      topology: twoRoomsBuilder([0, 2], { parent: 'a' }),
    },
    { name: 'the array is stretched', topology: twoRoomsBuilder([0, 1], { stretched: true }) },
  ],
  invalid: [
    {
      name: 'a master in the other room is lost with the array',
      topology: twoRoomsBuilder([0, 1], { parent: 'a' }),
      diagnostics: [
        { messageId: 'elsewhere', severity: 'warning', targets: ['san', 'a', 'host-m2'] },
      ],
      fix: 'none',
    },
  ],
});
