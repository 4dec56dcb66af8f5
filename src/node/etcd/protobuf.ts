import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

/** A field's value: a number, or the bytes of a text or message. */
type Value = bigint | Uint8Array;

const NO_BYTES = new Uint8Array();

const decoder = new TextDecoder();

/** Thrown for bytes that are no valid message, for example because they are still being written. */
export class ProtobufError extends Error {}

/** The fields of a protobuf message, by their numbers (https://protobuf.dev/programming-guides/encoding). */
export class ProtobufFields {
  readonly #values: readonly (readonly [field: number, value: Value])[];

  constructor(bytes: Uint8Array) {
    this.#values = decodeFields(bytes);
  }

  has(field: number): boolean {
    return this.#values.some(([number]) => number === field);
  }

  /** Returns an integer field, or protobuf's default of 0 if it is missing. */
  number(field: number): number {
    return Number(this.#integer(field));
  }

  /** Returns an ID field in etcd's hexadecimal form, because member IDs exceed safe integers. */
  id(field: number): string {
    return this.#integer(field).toString(16);
  }

  bytes(field: number): Uint8Array {
    const value = this.#find(field);
    return value instanceof Uint8Array ? value : NO_BYTES;
  }

  text(field: number): string {
    return decoder.decode(this.bytes(field));
  }

  message(field: number): ProtobufFields {
    return new ProtobufFields(this.bytes(field));
  }

  /** All values of a repeated field. */
  all(field: number): readonly Uint8Array[] {
    return this.#values.flatMap(([number, value]) =>
      number === field && value instanceof Uint8Array ? [value] : [],
    );
  }

  #integer(field: number): bigint {
    const value = this.#find(field);
    return typeof value === 'bigint' ? value : 0n;
  }

  #find(field: number): Value | undefined {
    return this.#values.findLast(([number]) => number === field)?.[1];
  }
}

function decodeFields(bytes: Uint8Array): readonly (readonly [number, Value])[] {
  const reader = new BinaryReader(bytes);
  const fields: (readonly [number, Value])[] = [];
  try {
    while (reader.pos < reader.len) {
      const [field, type] = reader.tag();
      if (type === WireType.Varint) fields.push([field, BigInt(reader.uint64())]);
      else if (type === WireType.LengthDelimited) fields.push([field, reader.bytes()]);
      else reader.skip(type, field);
    }
  } catch (cause) {
    throw new ProtobufError('invalid message', { cause });
  }
  return fields;
}

/** The integer and string fields of a message to send, by their numbers. A Boolean is 0n or 1n. */
export type ProtobufMessage = Readonly<Record<number, bigint | string>>;

export function encodeProtobuf(message: ProtobufMessage): Buffer {
  const writer = new BinaryWriter();
  for (const [field, value] of Object.entries(message)) {
    if (typeof value === 'bigint') writer.tag(Number(field), WireType.Varint).uint64(value);
    else writer.tag(Number(field), WireType.LengthDelimited).string(value);
  }
  return Buffer.from(writer.finish());
}
