import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { parsePath } from '../model/path';
import { Operation } from './change-sets';
import { Http } from './http';
import { SYSTEM } from './targets';
import { QueryOf, url } from './url';

export type Workflow = components['schemas']['Workflow'];
export type Instance = components['schemas']['WorkflowInstance'];
export type Task = components['schemas']['WorkflowTask'];
export type Step = NonNullable<Instance['steps']>[number];
export type Plan = components['schemas']['WorkflowPlan'];

/** What somebody decides about an instance. */
export type Decision = 'retry' | 'resume' | 'skip' | 'cancel' | 'approval';

/** Where the server keeps the definitions. */
export const WORKFLOWS = parsePath('/system/workflows/workflow');
/** Who may change this place may start and steer workflows. */
export const INSTANCES = parsePath('/system/workflows/workflow/instances');

/** One that comes with the server, and that an administrator can add. */
export interface Included {
  name: string;
  version: string;
  title: string;
  summary: string;
  add: Operation;
}

/** Procedures of several steps that the server runs. */
@Injectable({ providedIn: 'root' })
export class Workflows {
  private readonly http = inject(Http);

  /** The newest version of each that can be started, else the newest. */
  async list(signal?: AbortSignal): Promise<Workflow[]> {
    const { workflows } = await this.http.get(url('/api/v1/workflows'), undefined, signal);
    return [...Map.groupBy(workflows, ({ name }) => name).values()].map(versions => versions.find(({ enabled }) => enabled) ?? versions[0]);
  }

  async included(): Promise<Included[]> {
    const { default: all } = await import('@workflows');
    return all.map(({ path, value, ...about }) => ({ ...about, add: { operation: 'create', target: SYSTEM, path, value } }));
  }

  get(name: string, version?: string, signal?: AbortSignal): Promise<Workflow> {
    return this.http.get(url('/api/v1/workflows/{name}', { name }), { version }, signal);
  }

  instances(
    query: QueryOf<'/api/v1/workflow-instances', 'get'> = {},
    signal?: AbortSignal,
  ): Promise<{ total: number; instances: Instance[] }> {
    return this.http.get(url('/api/v1/workflow-instances'), query, signal);
  }

  instance(id: string, signal?: AbortSignal): Promise<Instance> {
    return this.http.get(url('/api/v1/workflow-instances/{id}', { id }), undefined, signal);
  }

  async plan(name: string, input: unknown): Promise<Plan> {
    return (
      await this.http.send<Plan>('POST', url('/api/v1/workflows/{name}/instances', { name }), { query: { 'dry-run': true }, body: input })
    ).body;
  }

  async start(name: string, input: unknown): Promise<Instance> {
    return (
      await this.http.send<Instance>('POST', url('/api/v1/workflows/{name}/instances', { name }), {
        query: this.http.consent.query(),
        body: input,
      })
    ).body;
  }

  async decide(id: string, decision: Decision, body: object): Promise<Instance> {
    return (await this.http.send<Instance>('POST', `${url('/api/v1/workflow-instances/{id}', { id })}/${decision}`, { body })).body;
  }
}
