import { useIsSeen } from '../../ui/app-context.js';
import { ToolCard } from '../../features/faults/lazy.js';
import { Broken } from '../../features/bug-lab/lazy.js';
import { WrongStep } from '../../features/trace-report/lazy.js';
import { Caption } from '../../features/scenarios/lazy.js';
import { Happening } from './happening.js';
import { MembersHeadline } from '../../features/members/lazy.js';
import { Opening, Notes, Problems } from './problems.js';
import { Remark } from '../../features/share/lazy.js';
import { Question } from '../../features/predict/lazy.js';
import { SightHeadline } from '../../features/node-knowledge/lazy.js';
import { Asked } from '../../features/causes/lazy.js';
import { Sign } from '../../features/presenter/lazy.js';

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

/** Shows the headline of the given kind. In a recorded run, a wrong step comes before the run's own headline. */
export function Speaker({ name }: { readonly name: SpeakerName }) {
  const Shown = SPEAKERS[name];
  const isJudged = useIsSeen() && (name === 'run' || name === 'broken');
  return isJudged ? <WrongStep otherwise={<Shown />} /> : <Shown />;
}
