import { inject, Injectable } from '@angular/core';
import { Http } from './http';
import { Problem } from './problem';
import { AnswerOf, QueryOf, url } from './url';

const INSTANCES = '/api/v1/services/{name}/instances';

export type Service = AnswerOf<'/api/v1/services', 'get'>['services'][number];
/** A target that holds the instances of one enterprise. */
export type Offer = Service['offers'][number];
type Instances = AnswerOf<typeof INSTANCES, 'get'>;
export type Choices = AnswerOf<'/api/v1/services/{name}/choices', 'post'>;
export type Instance = Instances['instances'][number];

/** The catalogue, and the status of instances. The instances themselves are ordinary configuration. */
@Injectable({ providedIn: 'root' })
export class Services {
  private readonly http = inject(Http);

  async list(signal?: AbortSignal): Promise<Service[]> {
    return (await this.http.get(url('/api/v1/services'), undefined, signal)).services;
  }

  async get(name: string, signal?: AbortSignal): Promise<Service> {
    const found = (await this.list(signal)).find(service => service.name === name);
    if (!found) throw new Problem(404, { title: 'Not found', detail: `No service ${name} is offered to you.` });
    return found;
  }

  /** The values that a leaf of an instance can have, with those that the instance has so far. */
  async choices(name: string, target: string, leaf: string, given: Record<string, string>, text: string): Promise<Choices> {
    const body = { target, leaf, text, given: Object.entries(given).map(([other, value]) => ({ leaf: other, value })) };
    return this.http.post(url('/api/v1/services/{name}/choices', { name }), body);
  }

  instances(name: string, query: QueryOf<typeof INSTANCES, 'get'>, signal?: AbortSignal): Promise<Instances> {
    return this.http.get(url(INSTANCES, { name }), query, signal);
  }
}
