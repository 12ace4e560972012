"""The interface's description in the hands of others: a validator, and a generator whose client is
then used against a running node.

Needs openapi-spec-validator and openapi-python-client (PyPI).
"""

import importlib
import json
import os

import openapi_spec_validator

from harness import generated_client
from harness.running_network import RunningNetwork


class OpenAPIClient(RunningNetwork):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.documents = {
            port: json.loads(cls.network.get("/openapi.json", port)[1])
            for port in (cls.network.public, cls.network.member)}
        # The members' port has all operations.
        package, cls.told = generated_client.generate(cls.documents[cls.network.member], cls.folder, "drec_client")
        cls.client = package.Client(base_url=f"http://127.0.0.1:{cls.network.public}")

    def operation(self, tag, name):
        return importlib.import_module(f"drec_client.api.{tag}.{name}")

    def test_the_document_is_valid(self):
        for document in self.documents.values():
            openapi_spec_validator.validate(document)

    def test_nothing_is_left_out_of_the_client(self):
        self.assertNotIn("WARNING", self.told)
        operations = [
            (one["tags"][0], one["operationId"])
            for path in self.documents[self.network.member]["paths"].values()
            for one in path.values()]
        made = sum(
            name.endswith(".py") and name != "__init__.py"
            for _, _, names in os.walk(self.path("drec_client/api")) for name in names)
        self.assertEqual(made, len(operations))

    def test_a_list_a_record_and_a_refusal(self):
        page = self.operation("ledger", "get_accounts").sync(client=self.client, limit=2)
        self.assertEqual([one.id for one in page.items], ["A1", "A2"])
        rest = self.operation("ledger", "get_accounts").sync(
            client=self.client, limit=2, cursor=page.next_)
        self.assertEqual([one.id for one in rest.items], ["A3", "A4"])
        account = self.operation("ledger", "get_accounts_id").sync("A3", client=self.client)
        self.assertEqual((account.legal_name, account.country), ("Buyer", "DEU"))
        refused = self.operation("ledger", "get_accounts_id").sync_detailed(
            "A999", client=self.client)
        self.assertEqual((refused.status_code, refused.parsed.code), (404, "unknown"))

    def test_who_asks_is_said_as_the_description_has_it(self):
        """A signature that fits nothing is refused as one: the field arrives."""
        document = self.documents[self.network.member]
        operation = document["paths"]["/v1/profiles/{id}"]["get"]
        name, = operation["security"][0]
        scheme = document["components"]["securitySchemes"][name]
        self.assertEqual((scheme["in"], scheme["name"]), ("header", "Authorization"))
        ask = self.operation("members", "get_profiles_id").sync_detailed
        client = importlib.import_module("drec_client").AuthenticatedClient(
            base_url=f"http://127.0.0.1:{self.network.member}", prefix="DREC", token="x")
        self.assertEqual(ask("00" * 32, client=client).status_code, 401)
        client = importlib.import_module("drec_client").AuthenticatedClient(
            base_url=f"http://127.0.0.1:{self.network.member}", prefix="DREC",
            token=f"key={'01' * 32}, time=1, signature={'02' * 64}")
        self.assertEqual(ask("00" * 32, client=client).status_code, 403)
