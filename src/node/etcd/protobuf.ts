/** A field's value: a number, or the bytes of a text or message. */
type Value = bigint | Uint8Array;

const NOTHING = new Uint8Array();

const text = new TextDecoder();

/** Thrown for bytes that are no valid message, for example because they are still being written. */
export class Damaged extends Error {}

/** The fields of a protobuf message, by their numbers (https://protobuf.dev/programming-guides/encoding). */
export class Fields {
  readonly #values: readonly (readonly [field: number, value: Value])[];

  constructor(bytes: Uint8Array) {
    this.#values = [...fieldsIn(bytes)];
  }

  has(field: number): boolean {
    return this.#values.some(([number]) => number === field);
  }

  /** 0 if the field is missing, as in all protobuf messages. */
  number(field: number): number {
    return Number(this.#integer(field));
  }

  /** The IDs of members, which exceed safe integers, in etcd's hexadecimal form. */
  id(field: number): string {
    return this.#integer(field).toString(16);
  }

  bytes(field: number): Uint8Array {
    const value = this.#find(field);
    return value instanceof Uint8Array ? value : NOTHING;
  }

  text(field: number): string {
    return text.decode(this.bytes(field));
  }

  message(field: number): Fields {
    return new Fields(this.bytes(field));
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

function* fieldsIn(bytes: Uint8Array): Generator<readonly [number, Value]> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = 0;
  const take = (length: number): number => {
    const from = at;
    at += length;
    if (!(at <= bytes.length)) throw new Damaged('a field ends after its message');
    return from;
  };
  const varint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = bytes[take(1)] ?? 0;
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return BigInt.asUintN(64, value);
    }
    throw new Damaged('a number is too long');
  };
  while (at < bytes.length) {
    const key = Number(varint());
    const field = Math.floor(key / 8);
    switch (key % 8) {
      case 0:
        yield [field, varint()];
        break;
      case 1:
        yield [field, view.getBigUint64(take(8), true)];
        break;
      case 2: {
        const length = Number(varint());
        const from = take(length);
        yield [field, bytes.subarray(from, at)];
        break;
      }
      case 5:
        yield [field, BigInt(view.getUint32(take(4), true))];
        break;
      default:
        throw new Damaged(`unknown wire type ${key % 8}`);
    }
  }
}
