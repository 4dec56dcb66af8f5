import * as v from 'valibot';
import { isJsonObject, type SchemaOf } from '../observed/rpc-schemas.js';

/* These schemas are only used with `v.is`, so fields that a later release adds are kept. */

/** A schema for each field of a `T`, including the optional ones. */
export type FieldSchemas<T> = { readonly [Key in keyof T]-?: SchemaOf<T[Key]> };

export const finiteNumberSchema: SchemaOf<number> = v.pipe(v.number(), v.finite());
export const naturalNumberSchema: SchemaOf<number> = v.pipe(
  v.number(),
  v.safeInteger(),
  v.minValue(0),
);

/** Like `v.object`, but a field that is added to `T` and not listed here fails the type check. */
export const objectSchema = <T extends object>(fields: NoInfer<FieldSchemas<T>>): SchemaOf<T> =>
  v.object(fields as v.ObjectEntries) as unknown as SchemaOf<T>;

/** Like `v.variant`, but takes a table, whose keys the type check can compare with the kinds of a union. */
export const variantSchema = <T>(
  key: string,
  schemas: Readonly<Record<string, SchemaOf<T>>>,
): SchemaOf<T> => {
  const variants = new Map<unknown, SchemaOf<T>>(Object.entries(schemas));
  return v.lazy((input) => (isJsonObject(input) && variants.get(input[key])) || v.never());
};
