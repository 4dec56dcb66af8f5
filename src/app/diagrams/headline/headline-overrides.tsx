import { fetched } from '../../ui/lazy-component.js';
import { useIsSeen } from '../../ui/app-context.js';
import { ToolCard } from '../../features/faults/lazy.js';
import { Broken } from '../../features/bug-lab/lazy.js';
import { WrongStep } from '../../features/trace-report/lazy.js';
import { Caption } from '../../features/scenarios/lazy.js';
import { Happening } from './happening.js';
import { MembersHeadline } from '../../features/members/lazy.js';

/* Messages that can replace the headline, fetched when they are needed. */
const Problems = fetched(async () => (await import('./problems.js')).Problems);
const Notes = fetched(async () => (await import('./problems.js')).Notes);
const Opening = fetched(async () => (await import('./problems.js')).Opening);
const Remark = fetched(async () => (await import('../../features/share/remark.js')).Remark);
const Question = fetched(async () => (await import('../../features/predict/question.js')).Question);
const SightHeadline = fetched(
  async () => (await import('../../features/node-knowledge/sight-headline.js')).SightHeadline,
);
const Asked = fetched(async () => (await import('../../features/causes/asked.js')).Asked);
const Sign = fetched(async () => (await import('../../features/presenter/sign.js')).Sign);

const SPEAKERS = {
  opening: Opening,
  problems: Problems,
  notes: Notes,
  remark: Remark,
  broken: Broken,
  tool: ToolCard,
  question: Question,
  sight: SightHeadline,
  entry: Asked,
  caption: Caption,
  sign: Sign,
  members: MembersHeadline,
  run: Happening,
};

export type SpeakerName = keyof typeof SPEAKERS;

/** A message in place of the headline. In a recorded run, a wrong step comes before what the run itself says. */
export function Speaker({ name }: { readonly name: SpeakerName }) {
  const Shown = SPEAKERS[name];
  const isJudged = useIsSeen() && (name === 'run' || name === 'broken');
  return isJudged ? <WrongStep otherwise={<Shown />} /> : <Shown />;
}
