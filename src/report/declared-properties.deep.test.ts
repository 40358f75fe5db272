import { expect, it } from 'vitest';
import { templates } from '../design/model/templates/registry.ts';
import { declaredProperties } from './declared-properties.ts';

it.each(templates)('lists no placeholder of $id as a stated value', (template) => {
  const { stated } = declaredProperties(template.build(), 'en');
  expect(stated.filter(({ value }) => value.includes('example.internal'))).toEqual([]);
});
