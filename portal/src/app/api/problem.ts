import type { components } from '@api';
import type { Violation } from '../model/api-types';

export type { Violation };

/** A place that somebody else has changed meanwhile. */
export type Conflict = components['schemas']['ChangeSetConflict'];

/** A node that a change refers to, and that only a device has. */
export type Importable = NonNullable<components['schemas']['ApiProblem']['importable']>[number];

interface Body {
  type?: string;
  title?: string;
  detail?: string;
  violations?: Violation[];
  conflicts?: Conflict[];
  importable?: Importable[];
  approval?: string;
  branch?: string;
  effects?: components['schemas']['ApiEffect'][];
  'allow-effects'?: string[];
}

/** Why a request failed, as the server says it (RFC 9457); `docs/reference/rest.md` lists the types. */
export class Problem extends Error {
  readonly type: string;
  readonly title: string;
  readonly violations: Violation[];
  readonly conflicts: Conflict[];
  readonly importable: Importable[];
  /** The request for approval that the change waits as. */
  readonly approval?: string;
  /** The branch in Git that the change has gone to. */
  readonly branch?: string;

  constructor(
    readonly status: number,
    readonly body: Body,
  ) {
    super(body.detail || body.title || `The server answered with status ${status}.`);
    this.type = body.type?.split('/').pop() ?? '';
    this.title = body.title ?? 'That did not work';
    this.violations = body.violations ?? [];
    this.conflicts = body.conflicts ?? [];
    this.importable = body.importable ?? [];
    this.approval = body.approval;
    this.branch = body.branch;
  }

  static async of(response: Response): Promise<Problem> {
    const isJson = /json/.test(response.headers.get('Content-Type') ?? '');
    return new Problem(response.status, isJson ? await response.json().catch(() => ({})) : {});
  }

  static unreachable(): Problem {
    return new Problem(0, {
      type: 'unreachable',
      title: 'The server does not answer',
      detail: 'Check your connection, then try again. Nothing that you typed here is lost.',
    });
  }

  /** Something that the portal itself refuses. */
  static local(detail: string): Problem {
    return new Problem(0, { detail });
  }

  /** What anything that was thrown is to a user. */
  static from(error: unknown): Problem {
    return error instanceof Problem
      ? error
      : new Problem(0, { title: 'This is a fault of the portal', detail: error instanceof Error ? error.message : String(error) });
  }
}
