import { expect, it } from 'vitest';
import { UserProgram } from '../../../src/node/processes/user-program.js';

it('A program gets the other servers as host:port,host:port, in {others} and in RAFT_OTHERS', async () => {
  const addresses = ['127.0.0.1:8000', '127.0.0.1:8001', '127.0.0.1:8002'];
  const script = 'console.log(process.argv[1]); console.log(process.env.RAFT_OTHERS)';
  const command = [process.execPath, '-e', script, '{others}'];
  const program = new UserProgram(command, { id: 1, addresses, data: '' });
  await program.ended;
  const others = '127.0.0.1:8000,127.0.0.1:8002';
  expect(program.outputTail).toEqual([others, others]);
});
