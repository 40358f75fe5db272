/** Test values that come from the schema, so that tests cover a new setting without an edit. */
import * as fc from 'fast-check';
import {
  properties,
  propertyOf,
  propertyValueType,
  type PropertyOwner,
} from '../../design/model/properties/registry.ts';

/** The values of a property's `choices`. The table has numbers and booleans only as string keys. */
export const choiceValues = (owner: PropertyOwner, key: string): unknown[] =>
  Object.keys(propertyOf(owner, key)?.choices ?? {}).map((each): unknown =>
    /^(?:\d+|true|false)$/.test(each) ? JSON.parse(each) : each,
  );

/** A generator for each optional number, switch and choice of `owner`. A number gets its limits. */
export function arbitrarySchemaValues(owner: PropertyOwner, ...except: readonly string[]): object {
  const entries = Object.keys(properties[owner].rows).flatMap((key) => {
    const { type, optional, least = 0, most = 100 } = propertyValueType(owner, key);
    const values =
      { number: [least, most], boolean: [true, false] }[type as string] ?? choiceValues(owner, key);
    const isGenerated = optional && values.length > 0 && !except.includes(key);
    return isGenerated ? [[key, fc.constantFrom<unknown>(...values)] as const] : [];
  });
  return Object.fromEntries(entries);
}
