"""Small models of the kinds that people shrink, each with its data and its loss."""

import torch
from torch import nn
from torch.nn import functional as F
from torchvision import models
from torchvision.models.mobilenetv3 import InvertedResidualConfig


def classify(model, batch):
    return F.cross_entropy(model(batch[0]), batch[1])


def images(build, size=32):
    torch.manual_seed(0)
    model = build()
    for module in model.modules():
        if isinstance(module, nn.BatchNorm2d):
            for tensor in module.weight, module.running_var:
                nn.init.uniform_(tensor, 0.5, 1.5)
            nn.init.normal_(module.running_mean, std=0.1)
        elif isinstance(module, nn.Linear):
            nn.init.xavier_normal_(module.weight)
    return model, classify, (torch.randn(48, 3, size, size), torch.randint(5, (48,)))


def resnet():
    return images(lambda: models.ResNet(models.resnet.BasicBlock, [1, 2, 1, 1], num_classes=5))


def mobilenet():
    rows = [(16, 3, 16, 16, True, "RE", 2), (16, 3, 72, 24, False, "RE", 2), (24, 5, 96, 24, True, "HS", 1)]
    return images(lambda: models.MobileNetV3([InvertedResidualConfig(*row, 1, 1.0) for row in rows], 64, 5))


def vit():
    return images(lambda: models.VisionTransformer(32, 8, 2, 2, 32, 128, num_classes=5))


def llama():
    import transformers  # late, because assertWarns would load all its lazy modules

    torch.manual_seed(0)
    sizes = {"hidden_size": 32, "intermediate_size": 96, "num_attention_heads": 4, "num_key_value_heads": 2}
    model = transformers.LlamaForCausalLM(
        transformers.LlamaConfig(vocab_size=20, num_hidden_layers=2, tie_word_embeddings=True, **sizes)
    )
    tokens = (torch.randint(20, (48, 1)) + torch.arange(9)) % 20

    def loss(model, batch):
        logits = model(**batch).logits[:, :-1]
        return F.cross_entropy(logits.reshape(-1, model.config.vocab_size), batch["input_ids"][:, 1:].flatten())

    return model, loss, {"input_ids": tokens, "attention_mask": torch.ones_like(tokens)}
