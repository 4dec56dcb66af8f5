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
    this.#values = [...decodeFields(bytes)];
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

function* decodeFields(bytes: Uint8Array): Generator<readonly [number, Value]> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = 0;
  const advance = (length: number): number => {
    const from = at;
    at += length;
    if (!(at <= bytes.length)) throw new ProtobufError('a field ends after its message');
    return from;
  };
  const varint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = bytes[advance(1)] ?? 0;
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return BigInt.asUintN(64, value);
    }
    throw new ProtobufError('a number is too long');
  };
  while (at < bytes.length) {
    const key = Number(varint());
    const field = Math.floor(key / 8);
    switch (key % 8) {
      case 0:
        yield [field, varint()];
        break;
      case 1:
        yield [field, view.getBigUint64(advance(8), true)];
        break;
      case 2: {
        const length = Number(varint());
        const from = advance(length);
        yield [field, bytes.subarray(from, at)];
        break;
      }
      case 5:
        yield [field, BigInt(view.getUint32(advance(4), true))];
        break;
      default:
        throw new ProtobufError(`unknown wire type ${key % 8}`);
    }
  }
}

/** The integer and string fields of a message to send, by their numbers. A Boolean is 0n or 1n. */
export type ProtobufMessage = Readonly<Record<number, bigint | string>>;

export function encodeProtobuf(message: ProtobufMessage): Buffer {
  const bytes = Object.entries(message).flatMap(([field, value]) => {
    const key = BigInt(field) * 8n;
    if (typeof value === 'bigint') return [...encodeVarint(key), ...encodeVarint(value)];
    const text = Buffer.from(value);
    return [...encodeVarint(key + 2n), ...encodeVarint(BigInt(text.length)), ...text];
  });
  return Buffer.from(bytes);
}

const encodeVarint = (value: bigint): readonly number[] =>
  value < 128n ? [Number(value)] : [Number(value & 127n) + 128, ...encodeVarint(value >> 7n)];
